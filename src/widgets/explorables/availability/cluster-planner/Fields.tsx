/** Renders the cluster planner's inputs for an amount with a unit and for a price. */
import type { JSX } from 'preact';
import { readQuantity } from '#availability/notation/quantity.ts';
import {
  fieldNote,
  type LinkedSettings,
  NotationField,
  type NumberFieldProps,
  TextField,
  useDraft,
  useLang,
} from '../../../authoring.ts';
import { amountText, type Money, readMoney } from './notation.ts';
import type { Amount, PriceKey, Settings } from './settings.ts';
import { moneyText, withSymbol } from './texts.ts';

export interface PlannerProps {
  readonly linked: LinkedSettings<Settings>;
}

interface AmountProps extends NumberFieldProps {
  readonly amount: Amount;
  readonly example: number;
}

export function AmountField({
  amount: { unit, symbol, range },
  example,
  ...field
}: AmountProps): JSX.Element {
  const lang = useLang();
  const format = (value: number): string => withSymbol(lang, value, symbol);
  return (
    <NotationField
      {...field}
      format={format}
      read={(typed) => readQuantity(amountText(typed, unit), lang, unit, range)}
      explain={(typed) =>
        fieldNote(amountText(typed, unit), lang, unit, range)?.replaceAll(
          'GiB',
          unit === 'GiB' ? symbol : 'GiB',
        )
      }
      notation={{ limit: format, example: format(example) }}
      inputMode="text"
    />
  );
}

interface PriceProps extends PlannerProps {
  readonly name: PriceKey;
  readonly label: string;
}

export function PriceField({ linked, name, label }: PriceProps): JSX.Element {
  const lang = useLang();
  const { id, value, onChange } = linked.field(name);
  const format = (money: Money | undefined): string => (money ? moneyText(lang, money) : '');
  const draft = useDraft({ value, onChange, format, read: (typed) => readMoney(typed, lang) });
  const notation = {
    limit: (amount: number) => format({ amount, currency: '' }),
    example: format({ amount: 12_000, currency: '€' }),
  };
  return (
    <TextField
      id={id}
      label={label}
      draft={draft}
      notation={notation}
      lastValidText={value && format(value)}
    />
  );
}
