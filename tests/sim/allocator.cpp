// SPDX-License-Identifier: Apache-2.0
// `new` and `delete` of duet-sim, which has one thread: the block that was freed last is given out first, for it is
// still in the processor's cache. A run makes millions of small, short-lived objects, and with a general allocator it
// waits for memory a seventh of its time. A build with sanitizers has theirs instead.
#include <sys/mman.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <new>

namespace {

constexpr std::size_t grain = __STDCPP_DEFAULT_NEW_ALIGNMENT__;
constexpr std::size_t most_grains = 128;         // larger blocks are rare, and malloc's
constexpr std::size_t slab_size = 16U << 10U;    // bytes; the blocks of a slab have one size
constexpr std::size_t arena_size = 256U << 20U;  // bytes; a run touches 10 MiB, and what does not fit is malloc's
constexpr std::size_t page_size = 4U << 10U;

struct FreeBlock {
  FreeBlock* next;
};

alignas(page_size) std::array<std::byte, arena_size> arena;
std::array<std::uint8_t, arena_size / slab_size> grains_in_slab;
std::array<FreeBlock*, most_grains + 1> free_blocks;  // by their size in grains
std::size_t slabs_used = 0;

void give_back(void* block, std::size_t grains) {
  free_blocks[grains] = new (block) FreeBlock{free_blocks[grains]};
}

[[gnu::noinline]] void* from_malloc(std::size_t size) {
  void* block = std::malloc(size);
  if (block == nullptr) std::abort();  // generated code must not be unwound
  return block;
}

/// The first block of a new slab; the others are free.
[[gnu::noinline]] void* from_new_slab(std::size_t grains) {
  const std::size_t size = grains * grain;
  if (slabs_used == grains_in_slab.size()) return from_malloc(size);
  if (slabs_used == 0) madvise(arena.data(), arena_size, MADV_HUGEPAGE);  // a wish
  grains_in_slab[slabs_used] = static_cast<std::uint8_t>(grains);
  std::byte* slab = &arena[slabs_used++ * slab_size];
  for (std::size_t i = slab_size / size - 1; i > 0; --i) give_back(slab + i * size, grains);
  return slab;
}

}  // namespace

void* operator new(std::size_t size) {
  if (size > most_grains * grain) return from_malloc(size);
  const std::size_t grains = size == 0 ? 1 : (size + grain - 1) / grain;
  FreeBlock* block = free_blocks[grains];
  if (block == nullptr) return from_new_slab(grains);
  free_blocks[grains] = block->next;
  return block;
}

void operator delete(void* block) noexcept {
  const std::uintptr_t offset = reinterpret_cast<std::uintptr_t>(block) - reinterpret_cast<std::uintptr_t>(&arena);
  if (offset >= arena_size) return std::free(block);
  give_back(block, grains_in_slab[offset / slab_size]);
}

void operator delete(void* block, std::size_t) noexcept {
  operator delete(block);
}
