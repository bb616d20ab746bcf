/** One `type: id` section of a configuration file. */

export interface Section {
  readonly line: number;
  readonly type: string;
  readonly id: string;
  readonly values: ReadonlyMap<string, string>;
}

export function listOf(text: string | undefined): string[] | undefined {
  return text?.split(/[,; ]+/).filter(Boolean);
}

/** Whether a boolean property is enabled. A key without a value counts as true. */
export function isSet({ values }: Pick<Section, 'values'>, key: string): boolean {
  return /^(?:|1|yes|on|true)$/i.test(values.get(key) ?? '0');
}
