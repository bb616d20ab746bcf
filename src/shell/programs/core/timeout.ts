/** `timeout`: runs a command with a time limit. */
import type { ProgramStateOf } from '../../program-state.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { parseSleepDuration } from './durations.ts';
import { GnuError, gnuProgram, missingOperand, quoted } from './gnu.ts';
import { shellQuoted } from './shell-quote.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    timeout: { readonly untilMs: number };
  }
}

const TIMED_OUT = 124;
const CANNOT_START = 125;
/** Polling interval for a condition that the command is waiting on, when no event occurs. */
const POLL_MS = 100;

/** Caps a wait of the command at the remaining time. */
function capWait(wait: Wait, leftMs: number): Wait {
  if (wait.for === 'time') return { ...wait, ms: Math.min(wait.ms, leftMs) };
  if (wait.for === 'event') return { ...wait, ms: Math.min(wait.ms ?? leftMs, leftMs) };
  return wait;
}

function* runWithDeadline(
  process: Process,
  { untilMs }: ProgramStateOf<'timeout'>,
  run: ProgramRun,
): ProgramRun {
  try {
    for (let step = run.next(); ;) {
      if (step.done) return step.value;
      const wait = step.value;
      const leftMs = untilMs - process.ctx.nowMs;
      if (leftMs <= 0) return TIMED_OUT;
      if (wait.for === 'condition' && !wait.isMet()) {
        const { from } = wait;
        yield { ...(from ? { from } : {}), for: 'event', ms: Math.min(leftMs, POLL_MS) };
        if (!wait.isMet()) continue;
      }
      const isCutShort = wait.for === 'time' && wait.ms > leftMs;
      let resume: Resume;
      try {
        resume = yield capWait(wait, leftMs);
      } catch (error) {
        step = run.throw(error);
        continue;
      }
      if (isCutShort) return TIMED_OUT;
      step = run.next(resume);
    }
  } finally {
    run.return(TIMED_OUT);
  }
}

export const timeout = gnuProgram(
  {
    name: 'timeout',
    synopsis: '[OPTION]... DURATION COMMAND [ARG]...',
    summary: { de: 'einen Befehl mit begrenzter Zeit ausführen', en: 'run a command with a time limit' },
    stopsAtOperand: true,
    usageExitCode: CANNOT_START,
  },
  function* (process, options) {
    const [span, ...words] = options.operands;
    if (span === undefined || words.length === 0) throw missingOperand('timeout', CANNOT_START);
    const ms = parseSleepDuration(span);
    if (ms === undefined)
      throw new GnuError(
        `invalid time interval ${quoted(span)}\nTry 'timeout --help' for more information.`,
        CANNOT_START,
      );
    // A duration of 0 means no limit.
    const untilMs = ms === 0 ? Number.MAX_SAFE_INTEGER : process.ctx.nowMs + ms;
    const memory = process.ensureState('timeout', () => ({ kind: 'timeout', untilMs }));
    return yield* runWithDeadline(
      process,
      memory,
      process.spawn(process.host, words.map(shellQuoted).join(' ')),
    );
  },
);
