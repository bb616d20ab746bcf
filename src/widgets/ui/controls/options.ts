/** An option of a `Select` or a `Choice`. A plain value is its own label. A `Select` lists a `group` under its name. */
export type Option<Value extends string | number> =
  Value | { readonly value: Value; readonly label: string; readonly group?: string };

export interface OptionProps<Value extends string | number> {
  readonly id: string;
  readonly options: readonly Option<Value>[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

/** Converts all options to objects with a value and a label. */
export const labelled = <Value extends string | number>(options: readonly Option<Value>[]) =>
  options.map((option) =>
    typeof option === 'object' ? option : { value: option, label: String(option), group: undefined },
  );
