/** An input for a fraction of 1, shown as a percentage. It accepts `99,99`, `99.99 %` or `0,9999`. */
import type { Range } from '#availability/issue.ts';
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import { formatPercentExactly, percentOf, readPercent } from '#availability/notation/percent.ts';
import { noBreakSpace, separators } from '#i18n/language.ts';
import { useLang } from '../frame/lang.ts';
import { NotationField, type NumberFieldProps } from './NotationField.tsx';

interface Props extends NumberFieldProps {
  /** The allowed range, as fractions from 0 to 1. */
  readonly range: Range;
  /** Reads a number below 1 without a percent sign as the fraction itself, as is usual for availabilities. */
  readonly readsShares?: boolean;
}

export function PercentField({ range, readsShares, ...field }: Props) {
  const lang = useLang();
  const digits = significant(15);
  return (
    <NotationField
      {...field}
      format={(share) => formatNumber(percentOf(share), lang, digits)}
      read={(text) => readPercent(readsShares ? text : withPercentSign(text), lang, range)}
      notation={{
        limit: (percent) => `${formatNumber(percent, lang, digits)}${noBreakSpace}%`,
        example: `99${separators[lang].decimal}99`,
      }}
      formatForMessage={(share) => formatPercentExactly(share, lang)}
      inputMode="decimal"
      suffix="%"
    />
  );
}

/** Appends a percent sign to a bare number, matching the one shown beside the input. */
function withPercentSign(text: string): string {
  return /\d[.,]?$/.test(text.trim()) ? `${text}%` : text;
}
