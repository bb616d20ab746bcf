/**
 * Words and validates quiz questions in which the learner taps the line of a status command's output that answers them.
 * `facts` are one question's parameters: the simulator's lines, and a follow-up (`twin`) with another answer.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-output.de.json' with { type: 'json' };
import en from '#content/i18n/picture-output.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import type { AskedCase, Family } from '../family.ts';

export const outputTexts = (lang: Lang) => textsFor(lang, { de, en });

const service = (state: string) => RegExp(`^service vm:(?<id>\\d+) \\((?<node>PMX\\d), ${state}\\)$`);
const job = (count: string) =>
  RegExp(`^(?<id>\\d+)-0 +[\\d-]+_(?<time>\\d\\d:\\d\\d):\\d\\d +(?<count>${count})$`);
const disk = (rest: string) => RegExp(`^ +(?<disk>sd[a-d]) +${rest}$`);

/** The kinds of lines. The named groups fill their texts, and a `title` cannot be tapped. */
const LINES = [
  ['provider', /^Quorum provider: +\w+$/],
  ['expected', /^Expected votes: +(?<count>[2-5])$/],
  ['total', /^Total votes: +(?<count>[1-5])$/],
  ['needed', /^Quorum: +(?<count>[23])$/],
  ['blocked', /^Quorum: +(?<count>[23]) Activity blocked$/],
  ['flags', /^Flags:$/],
  ['qdevice', /^Flags: +Qdevice$/],
  ['quorate', /^Flags: +Quorate( Qdevice)?$/],
  ['started', service('started')],
  ['stopped', service('stopped')],
  ['fence', service('fence')],
  ['recovery', service('recovery')],
  ['synced', job('0')],
  ['failing', job('[1-9]')],
  ['online', disk('ONLINE +0 +0 +0')],
  ['silent', disk('ONLINE +0 +0 +[1-9]\\S*')],
  ['reported', disk('ONLINE +[1-9]\\S* +0 +0')],
  ['absent', disk('(REMOVED|OFFLINE) +0 +0 +0')],
  ['title', /^(JobID +LastSync +FailCount|NAME +STATE +READ WRITE CKSUM| +mirror-[01] +[A-Z]+ +0 +0 +0)$/],
] as const;
type LineKind = Exclude<(typeof LINES)[number][0], 'title'>;

/** Validates `ASK: KIND KIND …` for each command. Three started guests are rejected: the fourth would stand out. */
const COMMANDS = {
  pvecm:
    /^(expected|total|needed|verdict): provider expected total (blocked (flags|qdevice)|needed quorate)$/,
  'ha-manager': /^(fence|recovery|stopped):(?!(.* started){3})( (started|stopped|fence|recovery)){4}$/,
  pvesr: /^(failing|oldest): title( (synced|failing)){4}$/,
  zpool: /^(silent|reported|alone): title( title( (online|silent|reported|absent)){2}){2}$/,
} as const;
const ASKS = [
  'expected',
  'total',
  'needed',
  'verdict',
  'fence',
  'recovery',
  'stopped',
  'failing',
  'oldest',
  'silent',
  'reported',
  'alone',
] as const;

const excerpt = {
  ask: z.enum(ASKS),
  lines: z.array(z.string().check(z.regex(/^[ -~]{0,38}$/))).check(z.maxLength(7)),
};
const anyCase = z.strictObject({
  command: z.enum(['pvecm', 'ha-manager', 'pvesr', 'zpool']),
  ...excerpt,
  /** An empty line is the same as in the case. */
  twin: z.strictObject(excerpt),
});
export type OutputFacts = z.infer<typeof anyCase>;
type Excerpt = OutputFacts['twin'];

export interface Line {
  readonly id: string;
  /** Its position among all lines, including titles. */
  readonly at: number;
  readonly text: string;
  readonly kind: LineKind;
  readonly values: Readonly<Record<string, string>>;
}

const kindOf = (text: string) => LINES.find(([, pattern]) => pattern.test(text));

export function tappableLines(lines: readonly string[]): readonly Line[] {
  return lines
    .flatMap((text, at) => {
      const [kind, pattern] = kindOf(text) ?? [];
      return kind && kind !== 'title' ? { at, text, kind, values: { ...pattern?.exec(text)?.groups } } : [];
    })
    .map((line, index) => ({ ...line, id: `line-${index + 1}` }));
}

/** Undefined unless exactly one line answers the question. */
export function decidingLine({ ask, lines }: Excerpt): Line | undefined {
  const all = tappableLines(lines);
  const found = all.filter(({ kind, values, at }) => {
    if (ask === 'oldest') return all.every((other) => (other.values.time ?? '') >= (values.time ?? ''));
    if (ask === 'alone') return all.some((other) => other.kind === 'absent' && Math.abs(other.at - at) === 1);
    if (ask === 'verdict') return kind === 'blocked' || kind === 'quorate';
    return kind === ask || (ask === 'needed' && kind === 'blocked');
  });
  return found.length === 1 ? found[0] : undefined;
}

/** The numbers in the lines of `pvecm status`. */
export function votesOf(lines: readonly Line[]): Record<'expected' | 'total' | 'needed', number> {
  const [, expected = 0, total = 0, needed = 0] = lines.map(({ values }) => Number(values.count));
  return { expected, total, needed };
}

export const differingLines = (lines: readonly string[], others: readonly string[]): string[] =>
  lines.map((line, at) => (line === others[at] ? '' : line));

function twinOf({ command, ask, lines, twin }: OutputFacts): OutputFacts {
  const others = twin.lines.map((line, at) => line || (lines[at] ?? ''));
  return { command, ask: twin.ask, lines: others, twin: { ask, lines: differingLines(lines, others) } };
}

function hasOneAnswer(facts: OutputFacts): boolean {
  const kinds = facts.lines.map((line) => kindOf(line)?.[0] ?? 'unknown').join(' ');
  return COMMANDS[facts.command].test(`${facts.ask}: ${kinds}`) && decidingLine(facts) !== undefined;
}

const wordsOf = (line = ''): string[] => line.trim().split(/ +/);

function ask(facts: OutputFacts, lang: Lang): AskedCase {
  const text = outputTexts(lang);
  const right = decidingLine(facts);
  // For screen readers, which convey no columns or indentation, each value gets its heading and each disk its mirror.
  const spoken = ({ at, text: line, values: { disk } }: Line): string => {
    if (!facts.lines.some((one) => kindOf(one)?.[0] === 'title')) return wordsOf(line).join(' ');
    const columns = wordsOf(facts.lines[0]);
    const cells = wordsOf(line).map((word, column) => `${columns[column]} ${word}`);
    const [vdev = ''] = wordsOf(facts.lines.slice(0, at).findLast((one) => one.includes('mirror')));
    return (disk ? cells.with(0, text('member', { disk, vdev })) : cells).join(', ');
  };
  const why = ({ id, kind, values }: Line): string => {
    if (facts.ask !== 'alone' || kind === 'absent') return text(`why.${kind}`, values);
    return text(id === right?.id ? 'why.alone' : 'why.paired', values);
  };
  return {
    question: text(`${facts.ask}.question`),
    description: text('description', { command: facts.command }),
    action: text('action'),
    isMultiple: false,
    options: tappableLines(facts.lines).map((line) => ({
      id: line.id,
      text: spoken(line),
      right: line.id === right?.id,
      why: why(line),
    })),
    result: text(
      facts.ask === 'verdict' && right?.kind === 'blocked' ? 'blocked.result' : `${facts.ask}.result`,
      right?.values,
    ),
    cause: text(`cause.${facts.ask === 'alone' ? 'alone' : facts.command}`),
  };
}

export const output: Family<OutputFacts> = {
  schema: anyCase.check(z.refine((facts) => hasOneAnswer(facts) && hasOneAnswer(twinOf(facts)))),
  ask,
  twin(facts, lang) {
    const other = twinOf(facts);
    const change = other.ask === facts.ask ? facts.command : 'ask';
    return { facts: other, label: outputTexts(lang)(`twin.${change}`, votesOf(tappableLines(other.lines))) };
  },
};
