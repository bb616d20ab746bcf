/** Plays a script and prints a transcript: for authors and tests. */

import { createReadStream } from 'node:fs';
import { decodeText, NOT_TEXT } from '#course/files/decode-text.ts';
import { playLine } from '#course/script/play.ts';
import { parseTranscript, ScriptError, type ScriptLine } from '#course/script/script.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { readBytes } from '../read-bytes.ts';

const MAX_SCRIPT_MB = 5;

/** @throws Error that names the file, if it cannot be read, is too large or is not text. */
export async function readScript(file: string): Promise<string> {
  const bytes = await readBytes(createReadStream(file), MAX_SCRIPT_MB * 2 ** 20).catch((cause: unknown) => {
    throw new Error(`${file}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
  });
  if (!bytes) throw new Error(`${file}: The script is larger than ${MAX_SCRIPT_MB} MB.`);
  const script = decodeText(bytes);
  if (script === undefined) throw new Error(`${file}: ${NOT_TEXT}`);
  return script;
}

/** A prompt as copied from a terminal: `root@pve1:/etc/pve#`, `root@pve1 ~ #` or `[root@pve1 ~]#`. */
const PROMPT = /^\[?root@([\w-]+)[\w.-]*(?::|\s)?(?:[~/][^#]*)?#/;

/** Rewrites what people type or copy from a shell, prompts and `#` comments, in the syntax of scripts. */
function asScriptRow(row: string, hosts: readonly string[]): string {
  if (row.startsWith('#')) return '';
  return row.replace(PROMPT, (_, name: string) => {
    const host = hosts.find((one) => one.toLowerCase() === name.toLowerCase());
    return `${host ?? name}#`;
  });
}

/** @throws RangeError that names the line. */
function parseRows(rows: readonly string[], hosts: readonly string[]): readonly ScriptLine[] {
  try {
    return parseTranscript(rows.map((row) => asScriptRow(row, hosts)));
  } catch (cause) {
    if (!(cause instanceof ScriptError)) throw cause;
    throw new RangeError(`Line ${(cause.row ?? 0) + 1}: ${cause.message}`, { cause });
  }
}

/** Runs a script and returns its transcript: each line, followed by its output. */
export function playScript(simulation: Simulation<ShellWorld>, script: string, firstHost: string): string {
  const view = { session: firstHost };
  const rows = script.split(/\r*\n|\r/).map((text) => text.trimStart());
  return parseRows(rows, Object.keys(simulation.world.hardware.hosts))
    .map((line) => {
      const shown = playLine(simulation, line, view);
      return line.kind === 'node' ? '' : `${rows[line.row ?? 0]}\n${shown}`;
    })
    .join('');
}
