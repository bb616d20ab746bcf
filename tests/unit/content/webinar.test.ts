import lists from 'virtual:exercise-demo-lists';
import { describe, expect, it } from 'vitest';
import { chosenIndexes, planOfDeck, stepsToPlay } from '#course/demo/plan.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { simulationTarget } from '#course/script/target.ts';
import { DEFAULT_SEED } from '#course/start/start.ts';
import { minuteClockText } from '#i18n/duration.ts';
import { chosenSlides, linkedSlide, totalSeconds, WEBINAR_SLIDES } from '#presenter/slides.ts';
import { startSimulation } from '#shell/simulation.ts';
import { deckLengths, slideSources, webinarSources } from '#site/build/slides.ts';
import { COURSE } from '#site/course/course-map.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { stateOf } from '#site/figures/live/Stills.tsx';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { plannedSlide } from '#site/presenter/planned-slide.ts';
import { readQuestions } from '#site/presenter/question-file.ts';
import { demoPowerCut } from '#site/worlds/bet-rows.ts';
import { lessonSlugs } from '#tools/content/lesson-page.ts';
import {
  audienceWaits,
  isOnTime,
  rehearsalReport,
  rehearsedWebinar,
  webinarDemo,
} from '#tools/content/rehearsal.ts';
import { measuredFailover } from '#widgets/figures/failover/phases.tsx';
import { downtimeAnswers } from '#widgets/study/bet/downtime-ranges.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { figureOf } from '../support/figure-views.tsx';
import { frameOf, textsIn } from '../widgets/figures/frames.ts';
import { FAILOVER_FIGURES, SPOILERS } from './spoilers.ts';

const DEMO = 'slide-12';
const { steps } = await loadExercise('live-demo');
const chosen = chosenIndexes(steps, planOfDeck('webinar', lists).steps);

describe.each(['de', 'en'] as const)('the webinar (%s)', (lang) => {
  const planned = slideSources(lang).map(plannedSlide);
  const slides = chosenSlides(planned, 'webinar');
  const rehearsed = rehearsedWebinar(lang);

  it('is planned for 35 minutes, with time for each step of its demo and for its question', () => {
    expect(totalSeconds(slides)).toBe(35 * 60);
    expect(chosen.map((index) => steps[index].id)).toEqual(planOfDeck('webinar', lists).steps);
    expect(rehearsed[WEBINAR_SLIDES.indexOf(DEMO)].liveS).toBe(
      webinarDemo().reduce((sum, { seconds }) => sum + seconds, 0),
    );
  });

  it('never lets the audience wait more than seven minutes for a question or for the end', () => {
    const waits = audienceWaits(lang);
    expect(waits.map(({ until }) => until)).toEqual([...readQuestions().map(({ id }) => id), 'end']);
    expect(waits.filter(({ seconds }) => seconds > 7 * 60)).toEqual([]);
    expect(rehearsalReport(lang).join('\n')).toMatch(/longest wait +\d:\d\d/);
  });

  it('shows each of its own slides, and no id occurs twice', () => {
    const ids = planned.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(planned.filter(({ id, module }) => module === 'webinar' && !WEBINAR_SLIDES.includes(id))).toEqual(
      [],
    );
  });

  it('keeps the order of the talk, with quorum and QDevice before the demo', () => {
    const slugs = webinarSources(lang).map((source) => /\sslug="([^"]+)"/.exec(source)?.[1] ?? '');
    for (const slug of slugs) expect(lessonSlugs()).toContain(slug);
    const moduleOf = (slug: string) => slug.split('/')[0];
    // Quorum is explained where the dual node needs it.
    const parts = slugs.map((slug) => (slug === 'clustering/quorum' ? 'dual-node' : moduleOf(slug)));
    // The links follow the outlook on Ceph and the decision.
    const modules = [...new Set(lessonSlugs().map(moduleOf))].filter((name) => name !== 'sources');
    expect(parts.filter((part, at) => part !== parts[at - 1])).toEqual(modules.toSpliced(-1, 0, 'sources'));
    expect(slugs.slice(0, WEBINAR_SLIDES.indexOf(DEMO))).toEqual(
      expect.arrayContaining(['clustering/quorum', 'dual-node/qdevice']),
    );
  });

  it('shares slides 5 to 14 with the full talk', () => {
    const shared = slides.filter(({ isOfTalk }) => isOfTalk).map(({ id }) => id);
    expect(shared.slice(-10)).toEqual([5, 6, 7, 8, 9, 10, 11, 12, 14, 13].map((n) => `slide-${n}`));
  });

  it('has a picture for each problem of RAID', () => {
    const views = webinarSources(lang)[WEBINAR_SLIDES.indexOf('slide-8')].match(/view="[^"]+"/g);
    expect(new Set(views).size).toBe(6);
  });

  it('shows the calculator, the pool tool and the demo', () => {
    const source = webinarSources(lang).join('\n');
    for (const widget of ['<Calculator', '<ExpansionGame', '<LiveDemo']) expect(source).toContain(widget);
  });

  it('has a slide for every anchor of a released webinar', () => {
    const released = `1 3 agenda migration nines recovery 7 8 snapshots limits dual-node split-brain quorum
      third-vote fencing l7-3 12 result reading ceph takeaways`.split(/\s+/);
    expect(released.filter((name) => !linkedSlide(slides, `slide-${name}`))).toEqual([]);
    expect(linkedSlide(planned, 'slide-l7-3')?.id).toBe('slide-l7-3');
  });

  it.each(rehearsed)('$title: the notes fit the planned time', (slide) => {
    expect(isOnTime(slide), `${slide.spokenS} s instead of ${slide.targetS} s`).toBe(true);
  });

  it('has a cue on every slide but the six that open a section', () => {
    const uncued = WEBINAR_SLIDES.filter((_, at) => rehearsed[at].cues.length === 0);
    expect(uncued).toEqual(WEBINAR_SLIDES.filter((id) => id.startsWith('slide-part-')));
    expect(uncued).toHaveLength(6);
  });

  it('has one cue for each press through a picture', () => {
    for (const source of webinarSources(lang)) {
      const pictures = source.match(/<\/Stage>/g);
      if (!pictures) continue;
      const cues = source.match(/<Cue>(?:Next|Weiter):/g) ?? [];
      expect(cues.length, plannedSlide(source).id).toBe(pictures.length - 1);
    }
  });

  it('ends the migration on PMX2, with pictures that the slide before it does not have', () => {
    const [benefits, migration] = ['slide-5', 'slide-migration'].map((id) =>
      [...webinarSources(lang)[WEBINAR_SLIDES.indexOf(id)].matchAll(/<(\w+) view="(.+)" state=\{(\d)/g)].map(
        ([, name, view, state]) =>
          frameOf(figureOf(name, view), stateOf(figureOf(name, view), Number(state))),
      ),
    );
    expect(migration).toHaveLength(4);
    expect(migration[3].result).toContain('runs on PMX2');
    for (const frame of migration) expect(benefits.map(textsIn)).not.toContainEqual(textsIn(frame));
  });

  it('ends the demo’s introduction with its cue, because the first press replaces these notes', () => {
    expect(webinarSources(lang)[WEBINAR_SLIDES.indexOf(DEMO)]).toMatch(/<\/Cue>\s*<\/Notes>/);
  });

  it.each(['webinar', 'talk', 'short'] as const)(
    'the deck %s does not reveal the answer to the bet before the demo',
    (choice) => {
      const sources = new Map(slideSources(lang).map((source) => [plannedSlide(source).id, source]));
      const ids = chosenSlides(planned, choice).map(({ id }) => id);
      const before = ids.slice(0, ids.indexOf(DEMO));
      expect(before).toContain('slide-3');
      for (const id of before) {
        expect(sources.get(id), id).not.toMatch(SPOILERS);
        expect(sources.get(id), id).not.toMatch(FAILOVER_FIGURES);
      }
    },
  );
});

it('the bet and the failover’s parts have the figures that the webinar’s demo measures', async () => {
  const simulation = startSimulation('empty-pair', DEFAULT_SEED);
  openSessions(simulation, 'en');
  const player = new DemoPlayer(stepsToPlay(steps, chosen), simulationTarget(simulation));
  player.play();
  while (player.state.kind === 'playing') {
    if (player.next().kind === 'wait') simulation.apply({ kind: 'advance', ms: 250 });
  }
  const { downtimeMs = 0, lostMs = 0 } = measurePowerCut(simulation.world) ?? {};
  const reference = await demoPowerCut();
  expect([reference.downtimeMs, reference.lostMs].map((ms) => Math.round(ms / 1000))).toEqual(
    [downtimeMs, lostMs].map((ms) => Math.round(ms / 1000)),
  );
  // The notes of the result slides name this letter.
  expect(downtimeAnswers(downtimeMs, 'en').right).toBe('C');

  const downtimeS = Math.round(downtimeMs / 1000);
  const figure = measuredFailover(Math.round((await demoPowerCut()).downtimeMs / 1000), HA_TIMEOUTS.lockS);
  const texts = textsIn(frameOf(figure, stateOf(figure, 3)));
  const [lock, master, boot] = ['Lock expires:', 'Grace period:', 'Boot:'].map((part) =>
    Number(/(\d+)\ss$/.exec(texts.find((text) => text.startsWith(part)))[1]),
  );
  expect(lock + master + boot).toBe(downtimeS);
  const barsAt = (state) =>
    textsIn(frameOf(figure, stateOf(figure, state))).filter((text) => /\d\ss$/.test(text));
  expect([1, 2, 3].map((state) => barsAt(state).length)).toEqual([1, 2, 3]);
  expect(texts.join()).toContain(minuteClockText(downtimeS));
  const { events } = simulation.world;
  const cut = events.findLast(({ type, host }) => type === 'hardware.power-off' && host === 'PMX1');
  const start = events.find(({ type, atMs }) => type === 'guests.started' && atMs > cut.atMs);
  expect(Math.abs((start.atMs - cut.atMs) / 1000 - lock - master)).toBeLessThan(3);
});

it('the chooser gets the length of every built-in deck', () => {
  const lengths = deckLengths();
  expect(Object.keys(lengths)).toHaveLength(3 + COURSE.length);
  expect(lengths).toMatchObject({ webinar: 2100, talk: 45 * 60 + 35, short: 19 * 60 + 20 });
});
