import { existsSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { RELEASES } from '#simulator/scenarios/releases.ts';
import { compareReleases } from '#tools/conformance/cli/compare.ts';
import {
  agreementText,
  type CliReport,
  cliReport,
  listedDifferences,
} from '#tools/conformance/cli/report.ts';
import { PVE_CLI_SCHEMA, parseSchema, readSchema } from '#tools/conformance/cli/schema.ts';

describe.skipIf(!existsSync(PVE_CLI_SCHEMA))('the synopses in PVE_CLI_SCHEMA', () => {
  let reports: CliReport[] = [];
  const differences = () => reports.flatMap((report) => report.differences);
  beforeAll(() => {
    reports = compareReleases(readSchema(PVE_CLI_SCHEMA)).map((one) => cliReport(one, listedDifferences()));
  });

  it('differ from the shell only where a reason is listed', () => {
    expect(differences().filter(({ reason }) => reason === undefined)).toEqual([]);
  });

  it('still have every listed difference', () => {
    const listed = listedDifferences().flatMap(({ ids }) => ids);
    expect(listed.filter((id) => !differences().some((found) => found.id === id))).toEqual([]);
  });

  it.each(RELEASES)('agree with %s in at least 99 % of parameters, as documented', (release) => {
    const report = reports.find((one) => one.release === release);
    if (report === undefined) throw new Error(`The file has no version for ${release}.`);
    const { version, parameters, parametersAgreeing, parametersUnsimulated } = report;
    expect(parametersAgreeing / parameters).toBeGreaterThanOrEqual(0.99);
    const count = `${parametersAgreeing.toLocaleString('en-US')} of ${parameters.toLocaleString('en-US')}`;
    expect(readFileSync('docs/simulator/conformance.md', 'utf8')).toContain(
      `| ${release} | ${version} | ${count} (${agreementText(report)}) | ${parametersUnsimulated} |`,
    );
  });
});

/** Compares the newest release with a synopsis of the test's own making, and returns the findings by id. */
function findingsFor(
  tool: string,
  command: string,
  options: readonly object[],
  args: readonly object[] = [],
) {
  const schema = parseSchema({
    _meta: { versions_compared: ['9.0'] },
    [tool]: { [command]: { args, options } },
  });
  const findings = compareReleases(schema).flatMap((comparison) => comparison.findings);
  return Object.fromEntries(findings.map((finding) => [finding.id, finding]));
}

describe('the comparison', () => {
  const vmid = { name: 'vmid', type: 'integer', min: 100, max: 999_999_999, required: true };
  const findingFor = (option: { name: string }) =>
    findingsFor('qm', 'set', [option], [vmid])[`qm set --${option.name}`];

  it.each([
    [{ name: 'zzzz', type: 'string' }, 'Unknown option: zzzz'],
    [{ name: 'cores', type: 'integer', min: 2 }, "'1' is accepted"],
    [{ name: 'cores', type: 'integer', min: 1, max: 64 }, "'65' is accepted"],
    [{ name: 'cpuunits', type: 'integer', min: 1 }, 'maximum value of 262144'],
    [{ name: 'cores', type: 'number', min: 1 }, "type check ('integer')"],
    [{ name: 'cores', type: 'string' }, "type check ('integer')"],
    [{ name: 'ciuser', type: 'boolean' }, "'zzzz' is accepted"],
    [{ name: 'ciuser', type: 'storage' }, "'?' is accepted"],
    [{ name: 'ciuser', type: 'string', pattern: '[a-z]+' }, "'?' is accepted"],
    [{ name: 'bios', type: 'enum', enum: ['ovmf'] }, "enumeration 'seabios, ovmf'"],
    [{ name: 'bios', type: 'enum', enum: ['coreboot', 'ovmf', 'seabios'] }, "'coreboot' gives"],
    [{ name: 'vga', type: 'propertystring', keys: ['depth'] }, 'not defined in schema'],
    [{ name: 'cores', type: 'integer', min: 1, default: '2' }, 'has the default 1 instead of 2'],
    [{ name: 'cores', type: 'integer', min: 1, required: true }, 'required upstream'],
  ])('notices that the shell does not follow %j', (option, text) => {
    expect(findingFor(option)?.difference).toContain(text);
  });

  it('accepts a matching option, and one that answers "not simulated"', () => {
    expect(findingFor({ name: 'cores', type: 'integer', min: 1, default: '1' })).toMatchObject({
      difference: undefined,
      isUnsimulated: false,
      isDefaultCompared: true,
    });
    expect(findingFor({ name: 'smp', type: 'integer' })).toMatchObject({
      difference: undefined,
      isUnsimulated: true,
    });
  });

  it('notices commands and options that only one side has', () => {
    const findings = findingsFor('qm', 'list', [{ name: 'full', type: 'boolean', in: ['8.4'] }]);
    expect(findings['qm list --full']?.difference).toBe('does not exist upstream');
    expect(findings['qm start']?.difference).toBe('does not exist upstream');
    expect(findingsFor('qm', 'zzzz', [])['qm zzzz']?.difference).toBe('is unknown');
  });
});
