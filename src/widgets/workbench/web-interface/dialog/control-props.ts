/** The props shared by the input controls of a dialog's fields. */
import type { Field } from '#course/web-interface/form.ts';

export interface ControlProps<Kind extends Field['kind'] = Field['kind']> {
  readonly field: Field & { readonly kind: Kind };
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** Attributes to spread onto the input element. */
  readonly attributes: {
    readonly id: string;
    readonly disabled: boolean;
    readonly 'data-control': string;
    readonly 'aria-invalid': boolean;
    readonly 'aria-describedby': string;
  };
  readonly labelId: string;
  /** The localised "not simulated" text, appended to options that cannot be chosen. */
  readonly notSimulated: string;
}
