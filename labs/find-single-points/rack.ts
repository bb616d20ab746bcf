/** Models the dependencies in a dual node's rack, to find its single points of failure. */

export type Part = 'switch' | 'ups' | 'PMX1' | 'PMX2' | 'psu' | 'disk' | 'qdevice';

/** For each part, the parts that it depends on. */
export type Rack = Readonly<Record<Part, readonly Part[]>>;

/** One switch, one UPS, and the QDevice is a VM on PMX1. */
export const AS_BUILT: Rack = {
  switch: ['ups'],
  ups: [],
  PMX1: ['ups'],
  PMX2: ['ups'],
  /** One of PMX1's two power supplies, and one disk of its mirror. Both are redundant, so nothing depends on them. */
  psu: [],
  disk: [],
  qdevice: ['PMX1'],
};

/** The same rack with the QDevice on a separate small machine. */
export const WITH_WITNESS: Rack = { ...AS_BUILT, qdevice: ['ups'] };

const VOTERS = ['PMX1', 'PMX2', 'qdevice'] as const;

function works(rack: Rack, part: Part, lost: Part): boolean {
  return part !== lost && rack[part].every((needed) => works(rack, needed, lost));
}

/** Whether losing the part stops the service. Users need the switch, and a node that sees the majority of the votes. */
export function isSinglePoint(rack: Rack, lost: Part): boolean {
  const votes = VOTERS.filter((voter) => works(rack, voter, lost)).length;
  const hasNode = works(rack, 'PMX1', lost) || works(rack, 'PMX2', lost);
  return !works(rack, 'switch', lost) || !hasNode || votes <= VOTERS.length / 2;
}
