import type { Field } from '../../../../course/web-interface/form.ts';

export interface ControlProps<Kind extends Field['kind'] = Field['kind']> {
  readonly field: Field & { readonly kind: Kind };
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** For the element that takes the input. */
  readonly attributes: {
    readonly id: string;
    readonly disabled: boolean;
    readonly 'data-control': string;
    readonly 'aria-invalid': boolean;
    readonly 'aria-describedby': string;
  };
  readonly labelId: string;
  /** Marks an option that cannot be chosen. */
  readonly notSimulated: string;
}
