// SPDX-License-Identifier: Apache-2.0
// The names of covered files, and the resources that read them.
#include "core/model/config/covered_files.hpp"

#include "tests/catch.hpp"

namespace duet::test {

namespace {

FilePlaces places_of_a_web_node() {
  return {{"main", "/etc/nginx/nginx.conf", PlaceKind::line, true},
          {"all", "/etc/nginx", PlaceKind::line, false},
          {"nginx", "/etc/nginx", PlaceKind::packaged, true},
          {"httpd", "/etc/httpd", PlaceKind::packaged, true},
          {"fence-keys", "/etc/cluster", PlaceKind::keys, true}};
}

}  // namespace

TEST_CASE("covered files: a name leads into a place or nowhere", "[model][V15]") {
  const FilePlaces places = places_of_a_web_node();
  CHECK(path_of_name(places, "nginx/conf.d/a.conf") == "/etc/nginx/conf.d/a.conf");
  for (const char* name : {"/etc/nginx/a", "nginx/../shadow", "nginx/.", "main/a", "haproxy/a", "fence-keys", ""})
    CHECK(path_of_name(places, name).empty());
  CHECK(name_of_path(places, "/etc/nginx/nginx.conf") == "main");
  CHECK(name_of_path(places, "/etc/nginx/a") == "nginx/a");
  for (const char* path : {"/etc/nginx2/a", "/etc/nginx/a b"}) CHECK(name_of_path(places, path).empty());
}

TEST_CASE("covered files: each server has its own base names, and a line wins", "[model]") {
  const FilePlaces places = places_of_a_web_node();
  std::vector<Primitive> resources(3);
  const auto describe = [&](std::size_t index, const char* id, const char* unit, const char* files) {
    resources[index].id = id;
    resources[index].agent = {"systemd", "", unit};
    resources[index].meta["ready-files"] = files;
  };
  describe(0, "proxy", "nginx.service", "conf.d,main");
  describe(1, "web", "apache2", "conf.d");
  describe(2, "backup", "backup", "all");
  const auto readers = [&](const char* name) {
    return readers_of(places, name, path_of_name(places, name), resources, &Primitive::id, &Primitive::meta);
  };
  CHECK(readers("httpd/conf.d/a.conf") == std::vector<ObjectId>{"web"});
  CHECK(readers("httpd/new.pem") == std::vector<ObjectId>{"web"});
  CHECK(readers("main") == std::vector<ObjectId>{"proxy"});
  CHECK(path_of_ready_file(places, resources[1].agent, "main") == "/etc/nginx/nginx.conf");
  CHECK(path_of_ready_file(places, resources[2].agent, "conf.d").empty());
}

}  // namespace duet::test
