/** How one setting is written into a link and read back. */
export interface Format<Value> {
  /** Parses a field. Returns null for invalid text, which marks the whole link as damaged. */
  read(text: string): Value | null;
  write(value: Value): string;
  /** Whether the field is omitted from the link while it has its default value. */
  readonly isOptional?: boolean;
  /** Whether that default is always `undefined`, whatever the widget's initial settings are. */
  readonly isUnsetByDefault?: boolean;
}
