/**
 * Measures how quickly the simulated shell refuses commands that exceed its limits, and how time and memory grow with
 * the number of files and of journal entries (recorded inputs).
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { startSimulation } from '#shell/simulation.ts';
import { repetitions, scaled, variants } from './effort.ts';
import { measureWallMs, quantile } from './measure.ts';

const POOL = 'zpool create tank sda';
const OVER_LIMIT_COMMANDS = [
  'seq 1000000000 | tail -1',
  'seq 1000000000 > f',
  'echo x > f; for i in {1..40}; do cat f f > g; mv g f; done',
  'echo {1..9999}{1..9999}',
  "printf '%999999999s' x | wc -c",
  'touch f{1..40000}',
  `${POOL}; touch /tank/f{1..9000}`,
  `echo ${'a'.repeat(40)}b | grep -E '^(a+)+\\1$'`,
  "awk 'BEGIN { while (1) i++ }'",
];

function heapBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  return process.memoryUsage().heapUsed;
}

function measureCommands(lines: readonly string[]) {
  const simulation = startSimulation('pair-qdevice');
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  const before = heapBytes();
  const ms = measureWallMs(() => {
    for (const text of lines) {
      simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
      while (simulation.world.shell.sessions.PMX1?.mode === 'busy') simulation.advanceToNextTimer(1000);
    }
  });
  const bytes = heapBytes() - before;
  return { ms, bytes, isRefused: simulation.world.output.some(({ text }) => text.includes('limit reached')) };
}

function median(lines: readonly string[], shouldRefuse = false) {
  const runs = Array.from({ length: repetitions(3) }, () => measureCommands(lines));
  if (runs.some(({ isRefused }) => isRefused !== shouldRefuse)) {
    throw new Error(`'${lines[0]}' was ${shouldRefuse ? 'not ' : ''}refused.`);
  }
  const middle = (key: 'ms' | 'bytes') =>
    Math.round(
      quantile(
        runs.map((run) => run[key]),
        0.5,
      ),
    );
  return { ms: middle('ms'), bytes: middle('bytes') };
}

/**
 * Compares time and memory at `count` and at ten times `count`. The large case runs first, so that the small one does
 * not include the warm-up.
 */
function growth(fullCount: number, lines: (count: number) => readonly string[]) {
  const count = scaled(fullCount, 1);
  const [large, small] = [median(lines(10 * count)), median(lines(count))];
  return { count, small, large, timeFactor: large.ms / small.ms, memoryFactor: large.bytes / small.bytes };
}

export function measureLimits() {
  return {
    tenTimes: {
      files: growth(900, (count) => [`touch f{1..${count}}`]),
      zfsFiles: growth(100, (count) => [POOL, `touch /tank/f{1..${count}}`]),
      journalEntries: growth(500, (count) => Array.from({ length: count }, () => 'pvecm status')),
    },
    refusalMs: Object.fromEntries(
      variants(OVER_LIMIT_COMMANDS).map((line) => [line, median([line], true).ms]),
    ),
  };
}
