/** Declares named checks. A check's parameters determine its schema, its sentence and the validation of names. */
import { parseSpan } from '../../script/directives.ts';
import type { World } from '../exercise.ts';

/**
 * The parsed type of each argument kind. A guest is written `100`, `vm:100` or `ct:101`; a size `50 GiB`; a span
 * `90s`.
 */
interface Kinds {
  readonly host: string;
  readonly hosts: readonly string[];
  readonly guest: string;
  readonly guests: readonly string[];
  readonly text: string;
  readonly number: number;
  /** In bytes. */
  readonly size: number;
  /** In milliseconds. */
  readonly span: number;
}

export type ArgumentKind = keyof Kinds;

/** The argument kind of each parameter of a check. A trailing `?` makes the parameter optional. */
type Parameters = Readonly<Record<string, ArgumentKind | `${ArgumentKind}?`>>;

type Arguments<P extends Parameters> = {
  readonly [Name in keyof P]: P[Name] extends `${infer Kind extends ArgumentKind}?`
    ? Kinds[Kind] | undefined
    : Kinds[P[Name] & ArgumentKind];
};

export interface CheckDefinition<P extends Parameters = Parameters> {
  /** The check's parameters. In a file, the first can be given without its name: `quorate: PMX1`. */
  readonly parameters: P;
  readonly holds: (world: World, args: Arguments<P>) => boolean;
  /** Given the arguments' texts, returns those that the check's sentence shows in another form. */
  readonly shown?: (texts: Readonly<Record<string, string>>) => Readonly<Record<string, string>>;
  /** Commands whose output on a real cluster decides the check. Without any, only the simulator can judge it. */
  readonly evidence: readonly string[];
  /** The part of the cluster picture whose click offers this check to a trainer. */
  readonly part?: 'host' | 'guest' | 'pool' | 'disk' | 'link' | 'qdevice';
  /** The check concerns one host, so the learner may meet it on the wrong one. */
  readonly isLocal?: true;
}

export function defineCheck<const P extends Parameters>(definition: CheckDefinition<P>): CheckDefinition {
  // The schema and `readArgument` make sure that the arguments fit the parameters.
  return definition as unknown as CheckDefinition;
}

export function kindOf(parameter: Parameters[string]): ArgumentKind {
  return parameter.replace('?', '') as ArgumentKind;
}

export const SIZE = /^(\d+(?:\.\d+)?)\s*([KMGT]iB|B)$/;
const SIZE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

export const listOf = (value: unknown): readonly string[] => [value].flat().map(String);

export const vmidOf = (guest: string): string => guest.replace(/^(vm|ct):/, '');

export function readArgument(kind: ArgumentKind, value: unknown): Kinds[ArgumentKind] {
  const text = String(value);
  if (kind === 'hosts') return listOf(value);
  if (kind === 'guests') return listOf(value).map(vmidOf);
  if (kind === 'guest') return vmidOf(text);
  if (kind === 'number') return Number(value);
  if (kind === 'span') return parseSpan(text);
  if (kind !== 'size') return text;
  const [, amount, unit = ''] = SIZE.exec(text) ?? [];
  return Number(amount) * 1024 ** SIZE_UNITS.indexOf(unit);
}

/** The host that an optional argument names, or else all hosts. */
export const hostsOf = (world: World, host?: string): readonly string[] =>
  host ? [host] : Object.keys(world.hardware.hosts);
