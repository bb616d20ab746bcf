/** Ranks the blocks of a diagram by how much downtime improving them would save. */
import { type Block, blocksOf, type Diagram } from './diagram.ts';
import { yearHours } from './downtime.ts';
import { evaluateBlock, evaluateDiagram } from './evaluate.ts';

/** The effect of one block on the service. Hours are service downtime per year of 8,760 h. */
export interface Importance {
  readonly blockId: string;
  /** Downtime saved if the block's unavailability were halved, for instance by half the MTTR. */
  readonly savedIfHalvedHours: number;
}

/**
 * Returns the importance of every block, highest `savedIfHalvedHours` first. Equal blocks keep their order in the
 * diagram.
 */
export function rankImportance(diagram: Diagram): readonly Importance[] {
  const now = evaluateDiagram(diagram).unavailability;
  const ranked = blocksOf(diagram).map((block) => {
    const { unavailability } = evaluateBlock(block);
    const improved = evaluateDiagram(withUnavailability(diagram, block.id, unavailability / 2));
    return { blockId: block.id, savedIfHalvedHours: (now - improved.unavailability) * yearHours.common };
  });
  return ranked.toSorted((a, b) => b.savedIfHalvedHours - a.savedIfHalvedHours);
}

function withUnavailability(diagram: Diagram, blockId: string, unavailability: number): Diagram {
  if (diagram.kind !== 'block')
    return {
      ...diagram,
      members: diagram.members.map((member) => withUnavailability(member, blockId, unavailability)),
    };
  if (diagram.id !== blockId) return diagram;
  return { ...diagram, rating: { by: 'availability', availability: 1 - unavailability } } satisfies Block;
}
