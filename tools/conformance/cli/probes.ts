/** Values to type for a parameter, each with the answer that follows from upstream's schema. */
import type { UpstreamParameter } from './schema.ts';

export interface Probe {
  readonly value: string;
  /** Judges the tool's complaint about the parameter, which is empty if it accepts the value. */
  readonly isRight: (complaint: string) => boolean;
}

const NONSENSE = 'zzzz';
const ILLEGAL = '?';
/** Stands for an open end of a range. */
const LARGE = 2_000_000_000;

const accepted = (value: string | number): Probe => ({
  value: String(value),
  isRight: (text) => text === '',
});

function refused(value: string | number, ...messages: readonly string[]): Probe {
  return { value: String(value), isRight: (text) => messages.some((message) => text.includes(message)) };
}

/** The schema does not name formats, so a value may be refused for one, but not for its type. */
function notRefusedFor(value: string, reason: RegExp): Probe {
  return { value, isRight: (text) => !reason.test(text) };
}

function numberProbes({ type, min, max }: UpstreamParameter): Probe[] {
  const wrongType = (value: string) => refused(value, `type check ('${type}') failed - got '${value}'`);
  const inRange = min ?? 1;
  // Proxmox VE checks the format of a VMID before its range.
  const outOfRange = (value: number, limit: string) =>
    refused(value, `value must have a ${limit}`, 'does not look like a valid VM ID');
  return [
    wrongType(NONSENSE),
    type === 'integer' ? wrongType(`${inRange}.5`) : accepted(`${inRange}.5`),
    accepted(min ?? -1),
    accepted(max ?? LARGE),
    ...(min === undefined ? [] : [outOfRange(min - 1, `minimum value of ${min}`)]),
    ...(max === undefined ? [] : [outOfRange(max + 1, `maximum value of ${max}`)]),
  ];
}

/** The synopses sort an enumeration, so the order in the message is not compared. */
function enumProbes(choices: readonly string[]): Probe[] {
  const value = choices.every((choice) => /^\d+$/.test(choice)) ? String(LARGE) : NONSENSE;
  const message = new RegExp(`^value '${value}' does not have a value in the enumeration '(.*)'$`);
  const isRight = (text: string) =>
    message.exec(text)?.[1]?.split(', ').sort().join() === choices.toSorted().join();
  return [...choices.map(accepted), { value, isRight }];
}

/** Like Proxmox VE, this matches the whole value. A format that is checked first may refuse it instead. */
function patternProbes(pattern: string): Probe[] {
  const whole = new RegExp(`^(?:${pattern})$`);
  return [NONSENSE, ILLEGAL, '1', 'a-b', 'a b'].map((value) =>
    whole.test(value)
      ? notRefusedFor(value, /regex pattern/)
      : refused(value, 'value does not match the regex pattern', 'invalid format - '),
  );
}

function propertyProbes(keys: readonly string[]): Probe[] {
  return [
    ...keys.map((key) => notRefusedFor(`${key}=1`, /property is not defined in schema/)),
    refused(`${NONSENSE}=1`, 'invalid format - '),
  ];
}

export function probesOf(parameter: UpstreamParameter): Probe[] {
  const { type, enum: choices, pattern, keys } = parameter;
  if (type === 'boolean')
    return [
      accepted(0),
      accepted(1),
      refused(NONSENSE, 'unable to parse boolean option', "type check ('boolean')"),
    ];
  if (type === 'integer' || type === 'number') return numberProbes(parameter);
  if (type === 'storage') return [accepted(NONSENSE), refused(ILLEGAL, 'invalid format - ')];
  if (choices) return enumProbes(choices);
  if (pattern) return patternProbes(pattern);
  if (keys) return propertyProbes(keys);
  return [notRefusedFor(NONSENSE, /type check|enumeration|boolean option/)];
}

/** A value for a required parameter while another one is probed. Complaints about it are ignored. */
export function fillerOf({ enum: choices, min }: UpstreamParameter): string {
  return choices?.[0] ?? String(min ?? NONSENSE);
}
