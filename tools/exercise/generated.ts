/** Generates the JSON Schema of exercise files and the reference page of the available checks. */
import * as z from 'zod/mini';
import { CHECKS } from '#course/exercise/checks/index.ts';
import { exerciseSchema } from '#course/exercise/schema.ts';
import { textsSchema } from '#course/exercise/texts-schema.ts';
import { guideFields } from '#course/how-to/schema.ts';
import { SHOWN_CHECKS } from '#my-cluster/lab-check/observable-checks.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';

/** Returns the JSON Schema that editors use to validate exercise files. `#/$defs/texts` describes a language file. */
function jsonSchema(): string {
  z.globalRegistry.add(textsSchema, { id: 'texts' });
  const schema = z.extend(exerciseSchema, {
    guide: z.optional(guideFields.guide),
    variants: z.optional(z.union([exerciseSchema.shape.variants, guideFields.variants])),
  });
  return `${JSON.stringify(z.toJSONSchema(schema, { io: 'input' }))}\n`;
}

function checkItem(name: string): string {
  const templates = checkSentences('en');
  return `- \`${name}\`${name in SHOWN_CHECKS ? ' (pasted)' : ''}: ${templates[name]}`;
}

/** Returns the Markdown sections that list the checks, grouped by the commands that verify them on a real cluster. */
function checkSections(): readonly string[] {
  const itemsByHeading = new Map<string, readonly string[]>();
  for (const [name, { evidence }] of Object.entries(CHECKS)) {
    const heading = evidence.map((command) => `\`${command}\``).join(', ') || 'Without a deciding command';
    itemsByHeading.set(heading, [...(itemsByHeading.get(heading) ?? []), checkItem(name)]);
  }
  return [...itemsByHeading]
    .sort(([one], [other]) => one.localeCompare(other, 'en'))
    .map(([heading, items]) => `## ${heading}\n\n${items.join('\n')}`);
}

function checkList(): string {
  return `# Checks

\`npm run exercise -- schema\` writes this page.

A [check](exercises.md#checks) holds when its sentence is true. The words in braces are its arguments, optional inside square brackets:
write \`members: { node: PMX1, count: 2 }\`, or \`quorate: PMX1\` if only one is required.
Write guests as \`100\`, \`vm:100\` or \`ct:101\`, sizes as \`50 GiB\` and times as \`90s\`.

Headings name the commands that decide a check on a real cluster; the last group needs the simulator.
Checks marked "pasted" are also [judged from pasted output](exercises.md#checks-on-pasted-output).

${checkSections().join('\n\n')}
`;
}

/** Returns the expected content of each generated file, keyed by path. */
export function generatedFiles(): Readonly<Record<string, string>> {
  return { 'labs/exercise.schema.json': jsonSchema(), 'docs/authoring/checks.md': checkList() };
}
