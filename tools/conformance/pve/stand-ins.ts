/** The lines that are not compared, because the recorded machines were not servers or the line is Quorate's own. */

interface StandIn {
  readonly line: RegExp;
  /** Restricts the rule to these commands. */
  readonly command?: RegExp;
  readonly why: string;
}

const STAND_INS: readonly StandIn[] = [
  {
    line: /^unable to get memory stat for /,
    why: 'the test machines did not account for the memory or swap of guests',
  },
  { line: /^eno[45] +DOWN\b/, command: /\bip /, why: 'some test machines had spare network cards' },
  {
    line: /^(?:Hit|Ign|Get|Err):\d+ |^ +File not found - \/var\/local\/repo\//,
    command: /\bapt /,
    why: 'the test machines had only a local repository',
  },
  { line: /^From \S+ icmp_seq=\d+ Redirect Host/, why: 'the test machines forwarded IP packets' },
  { line: /^debconf: /, command: /\bapt /, why: 'the test machines lacked the dialog program' },
];

/** Drops these lines from a recorded or a simulated output. */
export function withoutStandIns(output: readonly string[], command: string): readonly string[] {
  const rules = STAND_INS.filter((rule) => rule.command?.test(command) ?? true);
  return output.filter((text) => !rules.some(({ line }) => line.test(text)));
}
