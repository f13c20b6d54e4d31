# SPDX-License-Identifier: Apache-2.0
"""What the compiled core asks the linker for. The text of a source can hide a call; the archive cannot."""
import re
import shutil
import subprocess
import tempfile
import pathlib

_C_FUNCTIONS = """
clock_gettime clock_nanosleep time gettimeofday localtime localtime_r gmtime mktime strftime timer_create timerfd_create
getrandom getentropy rand rand_r random srand srandom drand48 arc4random
socket connect bind listen accept accept4 send sendto sendmsg recv recvfrom recvmsg getaddrinfo gethostname
open open64 openat openat64 creat read pread pread64 write pwrite pwrite64 readv writev close unlink rename mkdir stat
fstat lstat
fsync fopen fopen64 fdopen freopen fread fgets getline opendir readdir mmap mmap64 ioctl fcntl fcntl64
poll ppoll select epoll_create1 epoll_wait eventfd pipe pipe2
fork vfork execve execvp execl posix_spawn clone system popen waitpid kill raise signal sigaction sigprocmask
pthread_create pthread_mutex_lock thrd_create sem_wait sleep usleep nanosleep alarm setitimer
getenv secure_getenv setenv putenv getpid gettid getuid geteuid gethostid sysconf uname syscall dlopen setlocale
""".split()
# Mangled beginnings: clocks, random_device, thread, file streams, standard streams, mutex users.
_CPP_PREFIXES = ("_ZNSt6chrono3_V2", "_ZNSt13random_device", "_ZNSt6thread", "_ZNSt13basic_filebuf",
                 "_ZNSt14basic_ifstream", "_ZNSt14basic_ofstream", "_ZSt4cout", "_ZSt4cerr", "_ZSt4clog", "_ZSt3cin",
                 "_ZNSt10filesystem",
                 "_ZNSt18condition_variable")
DENIED = frozenset(_C_FUNCTIONS)


def _undefined(archive):
    """(member, symbol) for each undefined symbol."""
    output = subprocess.run(["nm", "-u", str(archive)], check=True, capture_output=True, text=True).stdout
    member = ""
    for line in output.splitlines():
        if line.endswith(".o:"):
            member = line[:-1]
        match = re.match(r"\s+[Uw]\s+(\S+)", line)
        if match:
            yield member, match.group(1).split("@")[0]


def _calls(archives):
    """{function: the symbols that it uses}, for archives with a section for each function."""
    calls, used = {}, set()
    for archive in archives:
        output = subprocess.run(["objdump", "-r", str(archive)], check=True, capture_output=True, text=True).stdout
        for section, symbol in re.findall(r"^RELOCATION RECORDS FOR \[(.*)\]|^\w+ R_\w+ +([^-+\s]+)", output, re.M):
            if section:
                used = calls.setdefault(section.removeprefix(".text."), set())
            else:
                used.add(symbol.removeprefix(".text."))
    return calls


def judge(archive, name, shared):
    """`shared` has the calls of the inline functions that the quick build compiles once, outside the archive."""
    needed = list(_undefined(archive))
    seen = set(needed)
    for member, symbol in needed:
        further = {(member, called) for called in shared.get(symbol, ())} - seen
        seen |= further
        needed += further
    return [f"{name}({member}): needs {symbol}" for member, symbol in needed
            if symbol in DENIED or symbol.startswith(_CPP_PREFIXES)]


class Purity:
    # Sources that are compiled for the proof; the real run takes the archives of the build.
    BAD = [
        ({"core/base/CMakeLists.txt": "duet_library(base LAYER 0 SOURCES x.cpp)",
          "core/base/x.cpp": "#include <ctime>\nlong now() { return std::time(nullptr); }\n"}, "needs time"),
        ({"core/base/CMakeLists.txt": "duet_library(base LAYER 0 SOURCES x.cpp)",
          "core/base/x.cpp": "#include <chrono>\nauto now() { return std::chrono::steady_clock::now(); }\n"},
         "needs _ZNSt6chrono3_V2"),
        ({"core/base/CMakeLists.txt": "duet_library(base LAYER 0 SOURCES x.cpp)",
          "core/base/x.cpp": "#include <cstdlib>\nconst char* home() { return std::getenv(\"HOME\"); }\n"},
         "needs getenv"),
        ({"core/base/CMakeLists.txt": "duet_library(base LAYER 0 SOURCES x.cpp)",
          "core/base/x.cpp": "#include <unistd.h>\nlong f() { return write(1, \"\", 0); }\n"}, "needs write"),
        ({"core/base/x.cpp": "long outer();\nlong now() { return outer(); }\n",
          "cmake/shared.cpp": "#include <ctime>\nlong inner() { return std::time(nullptr); }\n"
                              "long outer() { return inner(); }\n"}, "needs time"),
    ]
    GOOD = [
        {"core/base/CMakeLists.txt": "duet_library(base LAYER 0 SOURCES x.cpp)",
         "core/base/x.cpp": "#include <string>\nstd::string twice(const std::string& s) { return s + s; }\n"},
    ]

    @staticmethod
    def find(tree):
        if tree.build is None:
            return Purity._compile_and_judge(tree)
        found, shared = [], _calls(tree.build.glob("libduet_pch_libraries*.a"))
        for path in tree.select("CMakeLists.txt", under=("core",)):
            folder = path.rpartition("/")[0]
            if not tree.select(".cpp", under=("core",)) or not any(
                    f.startswith(folder + "/") and f.endswith(".cpp") for f in tree.files):
                continue
            archives = list((tree.build / folder).glob("*.a"))
            if not archives:
                found.append(f"{folder}: no archive below {tree.build}; build it first")
            for archive in archives:
                found += judge(archive, folder, shared)
        return found

    @staticmethod
    def _compile_and_judge(tree):
        compiler = shutil.which("c++") or "c++"
        with tempfile.TemporaryDirectory() as out:
            def compiled(path):
                target = pathlib.Path(out) / (path.replace("/", "_") + ".o")
                subprocess.run([compiler, "-std=c++23", "-ffunction-sections", "-c", str(tree.source / path),
                                "-o", str(target)], check=True)
                return target

            shared = _calls(map(compiled, tree.select(".cpp", under=("cmake",))))
            return [finding for path in tree.select(".cpp", under=("core",))
                    for finding in judge(compiled(path), path, shared)]
