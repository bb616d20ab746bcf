import { render } from 'preact';
import { afterEach, describe, expect, it } from 'vitest';
import { planCluster } from '#course/models/cluster-planner/plan.ts';
import BetAnswer from '#presenter/audience/BetAnswer.tsx';
import { showCourseQrCodes } from '#presenter/audience/course-code.tsx';
import { demoResult } from '#presenter/demo/demo-result.ts';
import { destroyedServer } from '#site/worlds/bet-rows.ts';
import { EXAMPLES } from '#widgets/explorables/availability/cluster-planner/settings.ts';

afterEach(() => {
  demoResult.value = undefined;
  localStorage.clear();
});

describe('the answer to the bet', () => {
  function shown() {
    const box = document.createElement('div');
    render(<BetAnswer lang="en" reference={{ downtimeMs: 222_000, lostMs: 32_000 }} />, box);
    const sentence = box.querySelector('p').textContent.replaceAll('\u00a0', ' ');
    return [sentence, box.querySelector('[data-right] b').textContent];
  }

  it('comes from the reference run if the demo was skipped', () => {
    expect(shown()).toEqual(['Power cut on PMX1: downtime 3 min 42 s, lost work 32 s', 'C']);
  });

  it('follows what the demo has measured', () => {
    demoResult.value = { downtimeMs: 660_000, lostMs: 0 };
    expect(shown()).toEqual(['Power cut in the live demo: downtime 11 min, lost work 0 s', 'D']);
  });
});

describe.each(['de', 'en'] as const)('a destroyed server (%s)', (lang) => {
  const { rows, assumptions } = destroyedServer(lang);

  it('has the planner’s figures on one scale, and the single server fares worst', () => {
    const { options } = planCluster(EXAMPLES.factory);
    const minutes = options.flatMap((one) => [one.downtimeMinutes, one.lossMinutes]);
    const shares = rows.flatMap(({ bars }) => bars.map(({ share }) => share));
    expect(shares).toEqual(minutes.map((value) => value / Math.max(...minutes)));
    expect(Math.min(...shares.slice(0, 2))).toBeGreaterThan(Math.max(...shares.slice(2)));
  });

  it('fills every placeholder', () => {
    const labels = rows.flatMap(({ bars }) => bars.map(({ label }) => label));
    expect([assumptions, ...labels].join()).not.toMatch(/[{}]|undefined|NaN/);
  });
});

it('leads each QR code to its page at the public address, which breaks only between its parts', () => {
  localStorage.setItem('quorate.presenter.address', 'learn.example.org/course');
  document.body.innerHTML = `<div class="slide">
    <div class="course-code" data-page="tools/plan-a-cluster"></div><div class="course-code"></div></div>`;
  showCourseQrCodes('en');
  expect(
    [...document.querySelectorAll('figcaption > span')].map(({ innerHTML }) => innerHTML.split('<wbr>')),
  ).toEqual([
    ['learn.', 'example.org/', 'course/', 'en/', 'tools/', 'plan-a-cluster'],
    ['learn.', 'example.org/', 'course/', 'en'],
  ]);
});
