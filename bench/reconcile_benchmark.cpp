// What a pass costs: at the fixed point, with everything looked at, and with one object to repair;
// and what a cached object costs. The API server and the OpenBao servers are in memory, so the
// numbers are the operator's own work and that of the simulation it talks to; at the fixed point no
// request is sent, and they are the operator's alone.
#include "allocations.hpp"
#include "operator_bench.hpp"

#include <benchmark/benchmark.h>

namespace baokeeper::bench {
namespace {

/// The simulated world takes a while to build; every benchmark uses the same.
OperatorBench& bench() {
  static OperatorBench made;
  return made;
}

void report(benchmark::State& state, std::uint64_t allocated, std::size_t requests) {
  const auto passes = static_cast<double>(state.iterations());
  state.counters["passes_per_second"] = benchmark::Counter(passes, benchmark::Counter::kIsRate);
  state.counters["allocations_per_pass"] = static_cast<double>(allocated) / passes;
  state.counters["requests_per_pass"] = static_cast<double>(requests) / passes;
}

void fixed_point(benchmark::State& state) {
  OperatorBench& operators = bench();
  const std::size_t requests = operators.requests();
  const std::uint64_t before = allocations();
  for (auto _ : state) {
    operators.pass();
  }
  report(state, allocations() - before, operators.requests() - requests);
}
BENCHMARK(fixed_point)->MinTime(10);  // on a shared machine, one second can be off by a third

void safety_pass(benchmark::State& state) {
  OperatorBench& operators = bench();
  std::uint64_t allocated = 0;
  std::size_t requests = 0;
  for (auto _ : state) {
    state.PauseTiming();
    operators.world().run_for(std::chrono::minutes{7});
    const std::uint64_t before = allocations();
    const std::size_t sent = operators.requests();
    state.ResumeTiming();
    operators.pass();
    allocated += allocations() - before;
    requests += operators.requests() - sent;
  }
  report(state, allocated, requests);
}
BENCHMARK(safety_pass)->Iterations(200);

void one_change(benchmark::State& state) {
  OperatorBench& operators = bench();
  std::uint64_t allocated = 0;
  std::size_t requests = 0;
  for (auto _ : state) {
    state.PauseTiming();
    operators.world().server.remove({kube::kServices, {scenario::World::kNamespace, "c-active"}});
    operators.settle();
    const std::uint64_t before = allocations();
    const std::size_t sent = operators.requests();
    state.ResumeTiming();
    operators.pass();
    allocated += allocations() - before;
    requests += operators.requests() - sent;
  }
  report(state, allocated, requests);
}
BENCHMARK(one_change)->Iterations(500);

void cached_object(benchmark::State& state) {
  for (auto _ : state) {
    const FullStore full(bench(), 500);
    state.counters["objects"] = static_cast<double>(full.objects());
    state.counters["bytes_per_object"] = full.bytes_per_object();
  }
}
BENCHMARK(cached_object)->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace baokeeper::bench

BENCHMARK_MAIN();
