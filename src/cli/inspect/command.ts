/** Reads the output of a real cluster from files and prints the failure report, or only the facts. */

import { createReadStream } from 'node:fs';
import { parseArgs } from 'node:util';
import { decodeText } from '#course/files/decode-text.ts';
import { FALLBACK_LANGUAGE, isLang, LANGUAGES } from '#i18n/language.ts';
import type { Assumptions } from '#my-cluster/assumptions.ts';
import { assumptionsSchema, defaultAssumptions } from '#my-cluster/assumptions.ts';
import { factsOf } from '#my-cluster/facts.ts';
import { LIMITS } from '#my-cluster/limits.ts';
import { parsePaste } from '#my-cluster/parse/parse.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { refusalText } from '#my-cluster/sentences/input-text.ts';
import { type ClusterTexts, myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { readBytes } from '../read-bytes.ts';
import { jsonLines } from './json.ts';
import { reportLines } from './report.ts';
import { INSPECT_USAGE } from './usage.ts';

async function readFile(text: ClusterTexts, file: string): Promise<string> {
  const stream = file === '-' ? process.stdin : createReadStream(file);
  const bytes = await readBytes(stream, LIMITS.bytes).catch((cause: unknown) => {
    throw new Error(
      `${text('input.unreadable', { name: file })} ${cause instanceof Error ? cause.message : ''}`,
      { cause },
    );
  });
  if (!bytes) throw new Error(refusalText(text, 'bytes'));
  const content = decodeText(bytes);
  if (content === undefined) throw new Error(text('input.notText', { name: file }));
  return content;
}

function parseValue(word: string): unknown {
  if (word === 'true' || word === 'false') return word === 'true';
  return /^-?\d+$/.test(word) ? Number(word) : word;
}

function assume(assumptions: Assumptions, setting: string): Assumptions {
  const [name = '', value = 'true'] = setting.split('=');
  const changed = assumptionsSchema.safeParse({ ...assumptions, [name]: parseValue(value) }).data;
  if (!changed || !Object.hasOwn(assumptions, name))
    throw new Error(`'${setting}' is not a valid assumption. See --help.`);
  return { ...changed, clientLink: Math.min(changed.clientLink, changed.links - 1) };
}

export async function inspect(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      json: { type: 'boolean' },
      facts: { type: 'boolean' },
      lang: { type: 'string', default: FALLBACK_LANGUAGE },
      assume: { type: 'string', multiple: true, default: [] },
    },
  });
  const { lang } = values;
  if (!isLang(lang)) throw new Error(`Unknown language '${lang}'. Use ${LANGUAGES.join(' or ')}.`);
  if (values.json && values.facts) throw new Error('Use either --json or --facts.');
  if (positionals.length === 0 && process.stdin.isTTY)
    throw new Error(`Name a file: inspect ${INSPECT_USAGE}`);
  const text = myClusterTexts(lang);
  const files = positionals.length > 0 ? positionals : ['-'];
  const pasted = (await Promise.all(files.map((file) => readFile(text, file)))).join('\n');
  if (values.facts) {
    const parsed = parsePaste(pasted);
    if (!parsed.ok) throw new Error(refusalText(text, parsed.refusal));
    console.log(JSON.stringify(factsOf(parsed.paste), null, 2));
    return;
  }
  const imported = importCluster(pasted);
  if (!imported.ok) throw new Error(refusalText(text, imported.refusal));
  const { paste, inventory } = imported;
  const assumptions = values.assume.reduce(assume, defaultAssumptions(inventory));
  const cluster = { inventory, assumptions };
  const lines = values.json ? jsonLines(lang, cluster) : reportLines(lang, paste, cluster);
  // Replace control characters, so that the input files cannot send escape sequences to the terminal.
  for await (const line of lines) console.log(line.replace(/[\u00A0\u2009]/g, ' ').replace(/\p{Cc}/gu, '?'));
}
