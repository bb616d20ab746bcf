/** Connects word expansion to a shell: globbing, `$(…)` and dynamic variables such as `RANDOM`. */

import { appendContent } from '#simulator/os/files/content.ts';
import { hostnameOf } from '../container.ts';
import { createDetachedSlot, type FrameOf } from '../frames.ts';
import type { ExpansionContext } from '../language/expansion.ts';
import { patternOf } from '../language/fields.ts';
import { limitedText } from '../limits.ts';
import { charactersOf } from '../plain-text.ts';
import { noteSkipped, skippedByPattern } from '../skipped-files.ts';
import { filesMatching } from '../wildcards.ts';
import type { Shell } from './shell.ts';
import { CallbackOutput } from './streams.ts';
import { currentSubstitution, hasWildcard } from './substitutions.ts';

function dynamicVariable(shell: Shell, name: string): string | undefined {
  const { ctx } = shell.runtime;
  switch (name) {
    case 'RANDOM':
      return String(ctx.randomInt('shell.random', 0, 32_767));
    case 'HOSTNAME':
      return hostnameOf(ctx, shell.environment);
    case 'UID':
    case 'EUID':
      return '0';
    case 'EPOCHSECONDS':
      return String(Math.floor((ctx.world.kernel.startEpochMs + ctx.nowMs) / 1000));
    case 'SECONDS':
      return String(Math.floor(ctx.nowMs / 1000));
    case 'PPID':
      return '1';
    case 'BASH_VERSION':
      return '5.2.37(1)-release';
    case 'COLUMNS':
      return String(shell.session.columns);
    case 'LINES':
      return String(shell.session.rows);
    default:
      return undefined;
  }
}

/** The maximum nesting depth of functions and `$(…)`. */
export const DEPTH_MAX = 40;

/** Creates the expansion context. `saved` is the frame that stores the results of `$(…)` for resuming. */
export function expansionContextOf(shell: Shell, saved?: FrameOf<'substitutions'>): ExpansionContext {
  let count = 0;
  return {
    environment: shell.environment,
    matchFiles(field) {
      const context = { ctx: shell.runtime.ctx, ...shell.environment };
      const pattern = patternOf(field);
      noteSkipped(
        (text) => shell.streams.stderr.write(text),
        shell.session.readerLang,
        skippedByPattern(context, pattern),
      );
      return filesMatching(context, pattern);
    },
    dynamicVariable: (name) => dynamicVariable(shell, name),
    *substitute(source) {
      const before = saved?.done[count++];
      if (before) {
        shell.environment.lastExit = before.exitCode;
        return before.text;
      }
      const slot = saved?.done.every(({ text }) => !hasWildcard(text)) === true ? saved : undefined;
      const running = currentSubstitution(shell, slot);
      const inner: Shell = {
        ...shell,
        depth: shell.depth + 1,
        frame: slot ?? createDetachedSlot(),
        environment: running.environment,
        streams: {
          ...shell.streams,
          stdout: new CallbackOutput(
            (piece) => (running.text = limitedText(appendContent(running.text, piece))),
          ),
        },
      };
      const exitCode = yield* shell.runtime.interpret(inner, source);
      shell.environment.lastExit = exitCode;
      const text = charactersOf(running.text).replaceAll('\0', '');
      saved?.done.push({ text, exitCode });
      delete saved?.running;
      delete saved?.inner;
      return text;
    },
  };
}
