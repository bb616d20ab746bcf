/** Finds what would let a guide's page differ from what the matrix plays. */
import { actionsOf, beginsWith } from '#course/how-to/guide.ts';
import { EXAMPLE_NAME, GUEST_WORDS } from '#course/how-to/names.ts';
import {
  ALL_STEPS,
  allInstructions,
  carriedAnswer,
  type Instruction,
  itemsOf,
  passingAnswers,
  probesOf,
  stepsOf,
  stopsOf,
  withVerify,
} from '#course/how-to/outline.ts';
import { factsDecidedBy, termsOf } from '#course/how-to/questions.ts';
import { variantsOf } from '#course/how-to/run-variant.ts';
import { guideState } from '#course/how-to/state.ts';
import { fillText, valuesOf } from '#course/how-to/template.ts';
import { answerSets } from '#site/how-to/cases.ts';
import { loadGuide, runContext } from '#site/how-to/files.ts';

type Guide = ReturnType<typeof loadGuide>;

const COMMAND =
  /^(qm\w*|pct|pve\w+|vzdump|ha-manager|zfs|zpool|systemctl|journalctl|corosync[\w-]*|proxmox-[\w-]+|ceph|apt|sgdisk|parted|wipefs|ifreload|ssh[\w-]*|shutdown|kill|lsblk|ls|cat|grep|sed|nano|mv|cp|rm|ip|ping) /;

function shownCommands(guide: Guide): readonly string[] {
  return withVerify([...guide.instructions, ...guide.unplayed])
    .flatMap((one) => (one.kind === 'play' ? actionsOf(guide, one.step, one.prefixes) : []))
    .flatMap(({ command }) => (command ? [`${command.host}# ${command.text}`] : []));
}

function* commandProblems(guide: Guide): Generator<string> {
  const commands = shownCommands(guide);
  const fields = Object.keys(guide.guide.names);
  const known = [...fields, ...Object.keys(GUEST_WORDS.vm), 'all', 'any'];
  for (const command of commands) {
    const [literal] = EXAMPLE_NAME.exec(command) ?? [];
    if (literal) yield `'${command}' has the example's '${literal}' instead of a placeholder.`;
    for (const [, name = ''] of command.matchAll(/(?<!\$)\{([a-z]\w*)\}/gi))
      if (!known.includes(name)) yield `'${command}' uses {${name}}, which the reader cannot fill in.`;
  }
  for (const name of fields)
    if (!commands.join().includes(`{${name}}`) && !guide.planned.includes(name))
      yield `No command uses the name '${name}'.`;
  const filled = ['vm', 'ct'].map((type) => fillText(commands.join('\n'), valuesOf(guide, { type }))).join();
  for (const { text, line } of guide.code)
    if (COMMAND.test(text) && (!filled.includes(text) || EXAMPLE_NAME.test(text)))
      yield `Line ${line}: the command '${text}' stands only in prose. Show it with <Played>.`;
}

/** A line of the script has one output, that of its first use. */
function* repeatProblems(guide: Guide): Generator<string> {
  const used = new Set<string>();
  for (const one of allInstructions(guide.instructions)) {
    if (one.kind !== 'play') continue;
    for (const { key, command } of actionsOf(guide, one.step, one.prefixes)) {
      if (command && used.has(key) && !one.isQuiet)
        yield `Line ${one.line}: '${command.text}' would show its earlier output. Repeat it in the script, or add 'quiet'.`;
      used.add(key);
    }
  }
}

function* conditionProblems(guide: Guide): Generator<string> {
  const sources = [guide.guide, ...runContext().matrix, ...(guide.variants ?? [])];
  const signs = Object.keys(guide.guide.signs ?? {});
  const asked = guide.questions.flatMap(factsDecidedBy);
  const known = [
    ...signs,
    ...asked,
    ...sources.flatMap(({ given = [] }) => given),
    ...stepsOf(guide).map(({ key }) => key.replace('step:', 'done-')),
  ];
  const placed = allInstructions(guide.instructions).map((one) => one.kind === 'ask' && one.question);
  for (const name of guide.questions.filter(({ id }) => !placed.includes(id)).flatMap(factsDecidedBy))
    if (signs.includes(name)) yield `'${name}' is a sign, so its question needs an <Ask> with the command.`;
  for (const { id } of guide.questions)
    if (id in guide.guide.names) yield `'${id}' is both a name and a question.`;
  for (const one of withVerify(guide.instructions))
    for (const [name] of 'condition' in one ? termsOf(one.condition) : [])
      if (!known.includes(name))
        yield `Line ${one.line}: '${name}' is neither a sign nor an answer, nor given in a variant.`;
}

/** Finds each probe that reads the output of a command that an answer can hide without hiding the probe. */
function* hiddenEvidenceProblems(guide: Guide): Generator<string> {
  const asked = guide.questions.flatMap(factsDecidedBy);
  const all = allInstructions(guide.instructions);
  const hidable = all
    .filter((one) => one.kind === 'if' && termsOf(one.condition).some(([name]) => asked.includes(name)))
    .map((one) => allInstructions([one]));
  for (const [at, stop] of all.entries()) {
    if (stop.kind !== 'stop') continue;
    const commands = all
      .slice(0, at)
      .filter((one) => hidable.every((branch) => !branch.includes(one) || branch.includes(stop)))
      .flatMap((one) => (one.kind === 'play' ? actionsOf(guide, one.step, one.prefixes) : []))
      .flatMap(({ command }) => command?.text ?? []);
    for (const [name] of termsOf(stop.condition)) {
      const sign = guide.guide.signs?.[name];
      if (sign && !commands.some((command) => beginsWith(guide, command, sign.in)))
        yield `Line ${stop.line}: no command shows '${name}' whatever the answers are.`;
    }
  }
}

/** A page with verdicts has exactly one for each set of answers, and its exercise says what each one with an id claims. */
function* verdictProblems(guide: Guide): Generator<string> {
  const page = { ...guide, instructions: guide.shown };
  const verdicts = allInstructions(guide.shown).flatMap((one) =>
    one.kind === 'if' && 'verdict' in one ? one : [],
  );
  for (const { line, verdict = '' } of verdicts)
    if (verdict && !guide.guide.verdicts?.[verdict]?.goals)
      yield `Line ${line}: 'verdicts.${verdict}' has no goals.`;
  for (const answers of verdicts.length > 0 ? answerSets(page) : []) {
    const { parts } = guideState(page, answers);
    const given = verdicts.filter(({ key }) => parts.get(key) === 'confirmed');
    if (given.length !== 1) yield `${given.length} verdicts follow the answers ${JSON.stringify(answers)}.`;
  }
}

/** Finds ids that stand twice, and references to a step, name or answer that does not exist. */
function* referenceProblems(guide: Guide): Generator<string> {
  const page = { ...guide, instructions: guide.shown };
  const items = itemsOf(page);
  const keys = items.map(({ key }) => key);
  const isUnknown = (name: string): boolean => name !== 'guest' && !(name in guide.guide.names);
  for (const name of guide.about?.filter(isUnknown) ?? []) yield `<Overview>: there is no name '${name}'.`;
  for (const [at, { key, line, about = [] }] of items.entries()) {
    if (keys.indexOf(key) !== at) yield `Line ${line}: the id of '${key}' stands twice.`;
    for (const name of about.filter(isUnknown)) yield `Line ${line}: there is no name '${name}'.`;
  }
  for (const one of allInstructions(guide.shown)) {
    const step = (one.kind === 'ask' && one.guards) || (one.kind === 'stop' && one.resumesAt);
    if (step && step !== ALL_STEPS && !keys.includes(step)) yield `Line ${one.line}: there is no '${step}'.`;
  }
  for (const probe of probesOf(page)) {
    const answers = [
      ...passingAnswers(page, probe),
      ...stopsOf(page, probe).map(({ condition }) => condition),
    ];
    const repeated = answers.find((answer, at) => answers.indexOf(answer) !== at);
    if (repeated) yield `Line ${probe.line}: two answers are stored as '${repeated}'.`;
  }
  for (const probe of probesOf(page))
    for (const source of probe.from ?? []) {
      const other = loadGuide(source.guide);
      const origin = probesOf(other).find(({ key }) => [source.probe, `check:${source.probe}`].includes(key));
      const offered = origin
        ? [...passingAnswers(other, origin), ...stopsOf(other, origin).map(({ condition }) => condition)]
        : [];
      const taken = source.answer ? offered.filter((answer) => answer === source.answer) : offered;
      if (!taken.some((answer) => carriedAnswer(page, probe, source, answer)))
        yield `Line ${probe.line}: no answer to '${source.guide}/${source.probe}' fits this check.`;
      if (probe.question && origin?.question !== probe.question)
        yield `Line ${probe.line}: '${source.guide}/${source.probe}' is another question.`;
      if (probe.guards)
        yield `Line ${probe.line}: a check that guards a step takes no answer from another guide.`;
    }
}

function* labelProblems(guide: Guide, lang: string): Generator<string> {
  const { matrix } = runContext();
  const { names = {}, variants = {} } = guide.texts[lang] ?? {};
  for (const name of Object.keys(guide.guide.names))
    if (!names[name]) yield `The text 'names.${name}.label' does not exist.`;
  for (const { id, follow } of variantsOf(guide, matrix).slice(matrix.length + 1))
    if (!follow && !variants[id]) yield `The text 'variants.${id}.label' does not exist.`;
}

const outline = (instructions: readonly Instruction[]): string =>
  JSON.stringify(instructions, (key, value: unknown) =>
    key === 'line' || String(value).startsWith('line:') ? undefined : value,
  );

export function lintGuide(pages: Readonly<Record<'de' | 'en', Guide>>): readonly string[] {
  const problems = Object.entries(pages).flatMap(([lang, guide]) =>
    [
      ...commandProblems(guide),
      ...repeatProblems(guide),
      ...conditionProblems(guide),
      ...hiddenEvidenceProblems(guide),
      ...verdictProblems(guide),
      ...referenceProblems(guide),
      ...labelProblems(guide, lang),
    ].map((problem) => `${lang}: ${problem}`),
  );
  const [de, en] = [pages.de, pages.en].map(
    (page) => `${page.asked} ${page.planned} ${page.about} ${outline(page.shown)}`,
  );
  return de === en
    ? problems
    : [...problems, 'The languages differ in their questions, commands, checks or links.'];
}
