/** V8 flags for test processes, which keep every core busy and run the same code many times. */
export const NODE_FLAGS: readonly string[] = [
  // The collector gains nothing from threads. Copied Worlds die young, given the room.
  '--single-threaded-gc',
  '--min-semi-space-size=128',
  '--max-semi-space-size=128',
  // Below this size, the old generation is not collected again and again while the course's modules load.
  '--initial-old-space-size=1024',
  // Later files need the same functions, which would have to be compiled again.
  '--no-flush-bytecode',
  // The optimising compiler has no spare core either. Ten times the default limits it to the hottest functions.
  '--invocation-count-for-turbofan=30000',
];
