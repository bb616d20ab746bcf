/** The format of `content/course.yaml`. */
import { isNode, LineCounter, parseDocument } from 'yaml';
import * as z from 'zod/mini';

// zod/mini has no default messages of its own.
z.config(z.locales.en());

export const COURSE_FILE = 'content/course.yaml';

const text = z.string('expected a text').check(z.trim(), z.minLength(1, 'expected a text, not an empty one'));
const bothLanguages = z.strictObject({ de: text, en: text }, 'expected a text under de and one under en');

const SLUG = 'expected lower-case English words joined by hyphens, such as live-migration';
const slug = z.string(SLUG).check(z.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, SLUG));

const placement = z.optional(z.array(text, 'expected a list of question ids'));

const LESSON_ID = 'expected an id such as L2.1';
const lessonId = z.string(LESSON_ID).check(z.regex(/^L\d+\.\d+$/, LESSON_ID));

const PAGE = 'expected the slugs of a module and a lesson, such as availability/formula';
const mergedLesson = z.strictObject(
  {
    id: lessonId,
    page: z.string(PAGE).check(z.regex(/^[a-z0-9]+(-[a-z0-9]+)*\/[a-z0-9]+(-[a-z0-9]+)*$/, PAGE)),
  },
  'expected a former lesson with id and page',
);

const CLUSTER_PIECES = ['server', 'heartbeat', 'mirror', 'link', 'replica', 'qdevice', 'ha'] as const;
export type ClusterPiece = (typeof CLUSTER_PIECES)[number];

const lesson = z.strictObject(
  {
    /** The lesson's id, as in its front matter, such as `L2.1`. It never changes and implies no position. */
    id: lessonId,
    slug: slug.check(
      z.refine((one) => one !== 'index' && one !== 'quiz', 'index and quiz are pages of the module'),
    ),
    title: bothLanguages,
    /** Whether the lesson belongs to the short route through the talk. The others are listed under "Go deeper". */
    core: z.optional(z.boolean('expected true or false')),
    /** What the shop's cluster on the map gains when this lesson of the short course is done. */
    gives: z.optional(z.enum(CLUSTER_PIECES, `expected one of ${CLUSTER_PIECES.join(', ')}`)),
    /** Whether the lesson was added to a released module. Learners who had finished the module do not need it. */
    added: z.optional(z.boolean('expected true or false')),
    /** The lesson that this added one was a part of. Learners who had read that one have read both. */
    splitFrom: z.optional(lessonId),
    /** Released lessons that were merged into this one. Their addresses lead here, and their progress counts here. */
    replaces: z.optional(z.array(mergedLesson, 'expected a list of former lessons')),
  },
  'expected a lesson with id, slug and title',
);

const module = z.strictObject(
  {
    /** `M` and the module's position, from 0. */
    id: z.string('expected an id such as M2'),
    slug,
    /** The number or range of the talk's slides on which the module is based. */
    slides: z.pipe(
      z.union([text, z.int()], 'expected slides of the talk, such as 6 or 1–4'),
      z.transform(String),
    ),
    title: bothLanguages,
    /** One sentence on what the learner does in the module. */
    deed: bothLanguages,
    /** The question that the presenter asks the audience on the title slide of the module's deck. */
    question: z.optional(bothLanguages),
    /** The bullet points of the module's summary slide. Defaults to the summaries of its lessons. */
    takeaways: z.optional(
      z
        .array(bothLanguages, 'expected a list of takeaways')
        .check(
          z.minLength(1, 'expected at least one takeaway'),
          z.maxLength(5, 'expected at most five takeaways, because a slide has no room for more'),
        ),
    ),
    /** The questions that the placement test draws from. */
    placement,
    lessons: z
      .array(lesson, 'expected a list of lessons')
      .check(z.minLength(1, 'expected at least one lesson')),
  },
  'expected a module with id, slug, slides, title, deed and lessons',
);

const PART_PICTURES = ['cluster', 'availability', 'zfs', 'failover'] as const;
export type PartPictureName = (typeof PART_PICTURES)[number];

const part = z.strictObject(
  {
    /** The id of the part's first module. It ends where the next part begins. */
    from: z.string('expected the id of a module, such as M1'),
    /** The ids of modules that belong to this part although they lie elsewhere in the talk. */
    with: z.optional(z.array(z.string('expected the id of a module'), 'expected a list of modules')),
    title: bothLanguages,
    /** What a learner can do afterwards. */
    outcome: bothLanguages,
    /** What happens to the shop in this part, for the landing page. Defaults to `outcome`. */
    story: z.optional(bothLanguages),
    picture: z.optional(z.enum(PART_PICTURES, `expected one of ${PART_PICTURES.join(', ')}`)),
  },
  'expected a part with from, title and outcome',
);

export type CoursePart = z.infer<typeof part>;

export type CourseLesson = z.infer<typeof lesson>;
export type CourseModule = z.infer<typeof module>;

/**
 * Checks that modules are numbered by position, because their numbers are shown; that lesson ids are unique, because
 * progress is stored by them; and that slugs are unique, because they become URLs.
 */
function checkIdsAndSlugs(modules: readonly CourseModule[], context: z.core.$RefinementCtx): void {
  const report = (path: PropertyKey[], message: string) =>
    context.addIssue({ code: 'custom', path, message });
  const checkSlugs = (list: readonly (CourseModule | CourseLesson)[], path: readonly PropertyKey[]) => {
    for (const [index, { slug }] of list.entries()) {
      const earlier = list.slice(0, index).find((other) => other.slug === slug);
      if (earlier) report([...path, index, 'slug'], `${earlier.id} already has the slug ${slug}`);
    }
  };
  checkSlugs(modules, []);
  const pages = new Map<string, string>();
  for (const [number, module] of modules.entries()) {
    if (module.id !== `M${number}`) report([number, 'id'], `expected M${number} at this position`);
    if (module.slug === 'course') report([number, 'slug'], 'course is the overview of the course');
    checkSlugs(module.lessons, [number, 'lessons']);
    for (const [index, { id, slug, added, splitFrom }] of module.lessons.entries()) {
      if (splitFrom && !(added && module.lessons.some((one) => one.id === splitFrom && one.id !== id)))
        report(
          [number, 'lessons', index, 'splitFrom'],
          'expected another lesson of this module, and added: true',
        );
      const owner = pages.get(id);
      if (owner)
        report([number, 'lessons', index, 'id'], `${owner} already has the id ${id}; choose an unused one`);
      else pages.set(id, `${module.slug}/${slug}`);
    }
  }
}

/** Checks that the id and the page of each merged lesson are not in use, and lead to only one successor. */
function checkMergedLessons(modules: readonly CourseModule[], context: z.core.$RefinementCtx): void {
  const taken = new Set(
    modules.flatMap((module) => [
      ...module.lessons.flatMap(({ id, slug }) => [id, `${module.slug}/${slug}`]),
      `${module.slug}/index`,
      `${module.slug}/quiz`,
    ]),
  );
  for (const [number, { lessons }] of modules.entries())
    for (const [index, { replaces = [] }] of lessons.entries())
      for (const [at, merged] of replaces.entries())
        for (const [field, value] of Object.entries(merged)) {
          const path = [number, 'lessons', index, 'replaces', at, field];
          if (taken.has(value))
            context.addIssue({ code: 'custom', path, message: `${value} is in use or already replaced` });
          taken.add(value);
        }
}

const course = z
  .strictObject(
    {
      modules: z
        .array(module, 'expected a list of modules')
        .check(
          z.minLength(1, 'expected at least one module'),
          z.superRefine(checkIdsAndSlugs),
          z.superRefine(checkMergedLessons),
        ),
      parts: z._default(z.array(part, 'expected a list of parts'), []),
    },
    'expected a list under modules',
  )
  .check(
    z.superRefine(({ modules, parts }, context) => {
      for (const [index, part] of parts.entries())
        for (const named of [part.from, ...(part.with ?? [])])
          if (!modules.some(({ id }) => id === named))
            context.addIssue({
              code: 'custom',
              path: ['parts', index, named === part.from ? 'from' : 'with'],
              message: `there is no module ${named}`,
            });
    }),
  );

type Course = z.infer<typeof course>;

/**
 * The modules in the text of the course file.
 * @throws Error with one line for each problem: file, line, field and what was expected.
 */
export function parseCourse(source: string): readonly CourseModule[] {
  return parse(source).modules;
}

/** The parts in the text of the course file. Throws like `parseCourse`. */
export const parseParts = (source: string): readonly CoursePart[] => parse(source).parts;

/** The ids of the placement questions in the text of the course file. Throws like `parseCourse`. */
export function parsePlacement(source: string): readonly string[] {
  return parse(source).modules.flatMap((module) => module.placement ?? []);
}

function parse(source: string): Course {
  const lineCounter = new LineCounter();
  const document = parseDocument(source, { lineCounter, prettyErrors: false });
  const place = (offset: number) => `${COURSE_FILE}:${lineCounter.linePos(offset).line}`;
  const [syntaxError] = document.errors;
  if (syntaxError) throw new Error(`${place(syntaxError.pos[0])}: ${syntaxError.message}`);

  const parsed = course.safeParse(document.toJS());
  if (parsed.success) return parsed.data;

  /** Returns the source offset of the field at `path`, or of its enclosing entry if the field is missing. */
  const offsetOf = (path: readonly PropertyKey[]): number => {
    if (path.length === 0) return 0;
    const node = document.getIn(path, true);
    return isNode(node) && node.range ? node.range[0] : offsetOf(path.slice(0, -1));
  };
  const problems = parsed.error.issues.map((issue) => {
    const isUnknown = issue.code === 'unrecognized_keys';
    const path = isUnknown ? [...issue.path, ...issue.keys.slice(0, 1)] : issue.path;
    const field = path.slice(path.findLastIndex((step) => typeof step === 'number') + 1).join('.');
    const message = isUnknown ? 'there is no such field' : issue.message;
    return [place(offsetOf(path)), field, message].filter(Boolean).join(': ');
  });
  throw new Error(problems.join('\n'));
}
