/** Implements the MDX tag `<FromAToB>`: "Expand a ZFS pool" in its mode that plans the steps to a target layout. */
import type { JSX } from 'preact';
import { type PuzzleName, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { withErrorBoundary } from '../../../authoring.ts';
import { ExpandPool } from './ExpandPool.tsx';
import { EXTRAS } from './extras.ts';
import { planCodec } from './plan-link.ts';

interface Props {
  readonly puzzle?: PuzzleName;
  readonly id?: string;
}

function FromAToB({ puzzle = 'expand', id = 'from-a-to-b' }: Props): JSX.Element {
  return <ExpandPool codec={planCodec(id, puzzles[puzzle])} extras={EXTRAS} />;
}

export default withErrorBoundary(FromAToB);
