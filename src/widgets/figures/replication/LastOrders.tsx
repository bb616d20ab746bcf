/** The orders with which the figure on a crash opens, for the figures that show what becomes of them. */
import { linear, Order, type Point } from '../authoring.ts';
import { jobAt, numbersFrom, OPENING_S } from './job.ts';

export const { copied: LAST_COPIED, confirmed: LAST_CONFIRMED } = jobAt(OPENING_S, 0);
/** The orders that came in after the last run. */
export const STRANDED = numbersFrom(LAST_COPIED + 1, LAST_CONFIRMED);

interface Props {
  /** The oldest order that the disk has room for. */
  readonly first: number;
  readonly placeOf: (order: number) => Point;
  /** Only the disk of PMX1 ever held the stranded orders. */
  readonly isOriginal?: boolean;
  /** From 0 to 1, crosses take the places of the stranded orders, one after the other. */
  readonly lost: number;
  readonly isOff?: boolean;
}

export function LastOrders({ first, placeOf, isOriginal, lost, isOff }: Props) {
  return (
    <g opacity={isOff ? 0.55 : undefined}>
      {numbersFrom(first, LAST_COPIED).map((order) => (
        <Order key={order} {...placeOf(order)} number={order} />
      ))}
      {STRANDED.map((order, at) => {
        const gone = linear(lost * STRANDED.length, at, 1);
        return (
          <g key={order}>
            {isOriginal && <Order {...placeOf(order)} number={order} state="single" opacity={1 - gone} />}
            <Order {...placeOf(order)} number={order} state="lost" opacity={gone} />
          </g>
        );
      })}
    </g>
  );
}
