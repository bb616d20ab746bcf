/**
 * A key press with its modifiers. `name` is the value of `KeyboardEvent.key`, with letters in lower case in Ctrl and
 * Alt combinations.
 */
export interface Key {
  readonly name: string;
  readonly ctrl: boolean;
  readonly alt: boolean;
}
