/** One `type: id` section of a configuration file. */
import { parseBoolean, splitList } from '../../simulator/settings/values.ts';

export interface Section {
  readonly line: number;
  readonly type: string;
  readonly id: string;
  readonly values: ReadonlyMap<string, string>;
}

export function listOf(text: string | undefined): string[] | undefined {
  return text === undefined ? undefined : splitList(text);
}

/** Whether a boolean property is enabled. A key without a value counts as true. */
export function isSet({ values }: Pick<Section, 'values'>, key: string): boolean {
  return values.get(key) === '' || parseBoolean(values.get(key)) === true;
}
