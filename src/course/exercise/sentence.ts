/** Puts checks and faults into words, from the templates in `content/i18n/checks.<lang>.json`. */
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { fillPlaceholders } from '#i18n/placeholders.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Check, NamedCheck } from './check.ts';
import { type ArgumentKind, kindOf, listOf, vmidOf } from './checks/define.ts';

export interface Wording {
  readonly lang: Lang;
  /** Templates, capitalised as in mid-sentence. A part in square brackets is omitted if its argument is absent. */
  readonly sentences: Readonly<Record<string, string>>;
}

/**
 * Joins items into a localised list. A single item bypasses `Intl`, whose first use on a page is slow; `argumentText`
 * does the same for whole numbers.
 */
/** Returns a guest's display name, such as `VM 100` for `vm:100`. */
export function guestName(guest: string, { sentences }: Pick<Wording, 'sentences'>): string {
  return fillPlaceholders(sentences[`guest.${/^(vm|ct):/.exec(guest)?.[1] ?? 'any'}`] ?? '', {
    id: vmidOf(guest),
  });
}

function argumentText(kind: ArgumentKind, value: unknown, { lang, sentences }: Wording): string {
  if (kind === 'hosts') return formatList(listOf(value), lang);
  if (kind === 'guest' || kind === 'guests') {
    const name = (guest: string) => guestName(guest, { sentences });
    return formatList(listOf(value).map(name), lang);
  }
  if (kind === 'text' || kind === 'host') return String(value);
  const [, amount = '', unit] = /^([\d.]+)\s*(.*)$/.exec(String(value)) ?? [];
  if (amount === '') return String(value);
  const number = Number.isSafeInteger(Number(amount))
    ? String(Number(amount))
    : Number(amount).toLocaleString(lang, { useGrouping: false, maximumFractionDigits: 9 });
  return unit ? `${number}\u00a0${unit === 'm' ? 'min' : unit}` : number;
}

function namedSentence(
  { name, definition, args }: NamedCheck,
  isNegated: boolean,
  isFirst: boolean,
  wording: Wording,
): string {
  const given = Object.entries(definition.parameters).filter(([parameter]) => args[parameter] !== undefined);
  const values = Object.fromEntries(
    given.map(([parameter, kind]) => [parameter, argumentText(kindOf(kind), args[parameter], wording)]),
  );
  const template = (wording.sentences[isNegated ? `not.${name}` : name] ?? name).replace(
    /\[(.*?\{(\w+)\}.*?)\]/g,
    (_, part: string, parameter: string) => (parameter in values ? part : ''),
  );
  // A host name keeps its case.
  const beginsWithHost = given.some(
    ([parameter, kind]) => kind.startsWith('host') && template.startsWith(`{${parameter}}`),
  );
  const sentence = fillPlaceholders(template, { ...values, ...definition.shown?.(values) });
  return isFirst && !beginsWithHost ? sentence.charAt(0).toUpperCase() + sentence.slice(1) : sentence;
}

function clause(
  check: Check,
  isNegated: boolean,
  isFirst: boolean,
  wording: Wording,
  isNested = false,
): string {
  if (check.kind === 'named') return namedSentence(check, isNegated, isFirst, wording);
  if (check.kind === 'not') return clause(check.check, !isNegated, isFirst, wording, isNested);
  if (check.kind === 'own') {
    const sentence = wording.sentences[`own.${check.name}`] ?? check.name;
    return isNegated ? fillPlaceholders(wording.sentences.not ?? '', { sentence }) : sentence;
  }
  const parts = check.checks.map((part, index) =>
    clause(part, isNegated, isFirst && index === 0, wording, true),
  );
  const list = formatList(
    parts,
    wording.lang,
    (check.kind === 'all') !== isNegated ? 'conjunction' : 'disjunction',
  );
  return isNested && parts.length > 1 ? `(${list})` : list;
}

/** Returns the check's sentence for the checklist. */
export function sentenceOf(check: Check, wording: Wording): string {
  return clause(check, false, true, wording);
}

/** The label of a button that causes this fault. */
export function faultLabel(fault: Fault, { lang, sentences }: Wording): string {
  const values = Object.fromEntries(Object.entries(fault).map(([field, value]) => [field, String(value)]));
  if (fault.kind === 'partition') {
    const [first = '', ...others] = fault.groups.map((group) => formatList(group, lang));
    Object.assign(values, { first, others: formatList(others, lang) });
  }
  return fillPlaceholders(sentences[`fault.${fault.kind}`] ?? fault.kind, values);
}
