/** The files that are derived from the schema and the checks. */
import { z } from 'zod';
import sentences from '../../content/i18n/checks.en.json' with { type: 'json' };
import { CHECKS } from '../../src/course/exercise/checks/index.ts';
import { exerciseSchema } from '../../src/course/exercise/schema.ts';
import { textsSchema } from '../../src/course/exercise/texts-schema.ts';
import { SHOWN_CHECKS } from '../../src/my-cluster/lab-check/observable-checks.ts';

/** For editors. `#/$defs/texts` describes a language file. */
function jsonSchema(): string {
  z.globalRegistry.add(textsSchema, { id: 'texts' });
  return `${JSON.stringify(z.toJSONSchema(exerciseSchema, { io: 'input' }))}\n`;
}

function checkList(): string {
  const templates: Readonly<Record<string, string>> = sentences;
  const rows = Object.entries(CHECKS).map(([name, { parameters, evidence }]) => {
    const args = Object.entries(parameters).map(
      ([parameter, kind]) => `${parameter}${kind.endsWith('?') ? '?' : ''}`,
    );
    return `| \`${name}: { ${args.join(', ')} }\` | ${templates[name]} | ${evidence.map((command) => `\`${command}\``).join(', ')} | ${name in SHOWN_CHECKS ? 'yes' : ''} |`;
  });
  return `# Checks

The checks that an [exercise](exercises.md#checks) can name. \`npm run exercise -- schema\` writes this page.

An argument with \`?\` is optional. Write a guest as \`100\`, \`vm:100\` or \`ct:101\`, a size as \`50 GiB\` and a time as \`90s\`.
"Real output" names the output that decides the check on a real cluster; where it is empty, only the simulator can.
"Pasted" marks the checks that are [judged from pasted output](exercises.md#checks-on-pasted-output).

| Check | True when | Real output | Pasted |
| --- | --- | --- | --- |
${rows.join('\n')}
`;
}

/** By path: the content that the file must have. */
export function generatedFiles(): Readonly<Record<string, string>> {
  return { 'labs/exercise.schema.json': jsonSchema(), 'docs/authoring/checks.md': checkList() };
}
