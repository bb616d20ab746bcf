/** What a reader finds out with the explorables about availability. */
import { fireEvent } from '@testing-library/preact/pure';
import { describe, expect, it } from 'vitest';
import BlockDiagram from '#widgets/explorables/availability/block-diagram/BlockDiagram.tsx';
import Calculator from '#widgets/explorables/availability/calculator/Calculator.tsx';
import FailurePoints from '#widgets/explorables/availability/failure-points/FailurePoints.tsx';
import NinesRuler from '#widgets/explorables/availability/nines-ruler/NinesRuler.tsx';
import OutageTimeline from '#widgets/explorables/availability/outage-timeline/OutageTimeline.tsx';
import { press } from '../../../support/dom.ts';
import {
  choose,
  expectLinkRestores,
  expectShown,
  field,
  leave,
  list,
  open,
  reset,
  shown,
  slide,
  slider,
  tick,
  unfold,
  write,
} from '../widget-page.ts';

describe('the calculator', () => {
  it('gives the MTTR for a target, keeps it in the link, and is reset', () => {
    open(<Calculator lang="de" />);
    write(/^Verfügbarkeit$/, '99.95');
    expectShown(/3 Jahre beträgt, darf die Wiederherstellung 13,1 Stunden/);
    expectLinkRestores();
    expect(field(/MTTR/).value).toBe('13,1');
    reset();
    expectShown('99,9696 %');
  });

  it.each(['99,95 %', '99.95%', '0,9995'])('reads %s as an availability', (typed) => {
    open(<Calculator lang="en" />);
    write(/^Availability$/, typed);
    expect(field('Downtime per month').value).toMatch(/^21\.9.min$/);
  });

  it('gives the MTBF that a class needs, and the figures of an architecture', () => {
    open(<Calculator lang="en" />);
    write(/MTTR/, '4');
    press(/^Cluster ?99/);
    expectShown('at least 4.57 years');
    press(/^Ceph/);
    expectShown('all nodes and take 8 hours');
    expectLinkRestores();
  });

  it('takes an annual failure rate, says how likely one of 40 disks fails, and keeps both in the link', () => {
    open(<Calculator lang="en" isTool />);
    write(/MTBF/, '4.81%');
    expectShown('annual failure rate (AFR) of 4.81 %, which is an MTBF of about 178,000 h');
    write('Number of disks or other devices', '40');
    write('Period', '2,160 h');
    press('Halve the MTTR');
    expectLinkRestores('.widget-controls [aria-live]:has(b)');
    expectShown(/\(AFR\) 4\.81 %.*at least one of 40 devices fails within 2,160 hours: 39 %/);
    write('Period', '20 years');
    expectShown('20 years: > 99 %');
  });

  it.each(['0 %', '100 %', '99.9 %', 'AFR 100'])('refuses %s in place of the MTBF', (typed) => {
    open(<Calculator lang="en" />);
    write(/MTBF/, typed);
    expectShown(/above 0 % and below 100 %.*remains 3 yr/);
  });

  it('shows the outages of an example on the tool’s page, and keeps the example in the link', () => {
    open(<Calculator lang="en" isTool />);
    press(/^Ceph/);
    expect(shown('.calc-outages')).toMatch(
      /Average length of one outage: 27\.8 min.*per year: 9\.27 min.*square stands for 1 h/,
    );
    expectLinkRestores('.calc-card[aria-current="true"]');
    write(/MTTR/, '4 d');
    expect(shown('.calc-outages')).toContain('square stands for 2 h');
  });

  it('refuses an MTTR that is longer than the time from failure to failure', () => {
    open(<Calculator lang="en" />);
    write(/MTTR/, '4 a');
    unfold();
    tick(/failure to failure/);
    expectShown('MTTR must be shorter than 3 yr');
    expectLinkRestores();
  });

  it('shows the previous value after a button, an entry and a move of the scale', () => {
    const downtimes = () =>
      `${field('Downtime per year').value} ${shown('.calc-year .calc-before')}`.replace(/\s/g, ' ');
    open(<Calculator lang="en" />);
    for (const name of ['Double the MTBF', 'Halve the MTTR']) {
      press(name);
      expect(downtimes()).toBe('1.33 h before: 2.67 h');
    }
    write(/MTTR/, '1 h 30 min');
    expect(downtimes()).toBe('30 min before: 1.33 h');
    leave();
    fireEvent.focus(slider(/./));
    slide(/./, 'min');
    slide(/./, 3);
    expect(slider(/./).getAttribute('aria-valuetext')).toMatch(/^99\.5.%, 43\.8.h/);
    expect(downtimes()).toBe('43.8 h before: 30 min');
  });

  it('keeps an invalid entry in its field when the unit is changed', () => {
    open(<Calculator lang="de" />);
    write(/MTTR/, 'acht');
    choose(/MTTR.*Einheit/, 'min');
    expect([field(/MTTR/).value, field(/MTTR/).getAttribute('aria-invalid')]).toEqual(['acht', 'true']);
    expectShown('gilt weiter 8 min');
    write(/MTTR/, '30');
    expectShown('MTTR 30 min');
    write(/MTTR/, '1,2 Mio. h');
    choose(/MTTR.*Einheit/, 'a');
    expectShown(/größte mögliche Wert.*gilt weiter 1\.200\.000 h/);
  });
});

it('the ruler gives the downtime for a period and a class, and refuses 100 %', () => {
  open(<NinesRuler lang="en" />);
  tick(/month/i);
  expectShown('43.8 min of downtime');
  tick(/week/i);
  expectShown('10.1 min of downtime');
  expectLinkRestores();
  reset();
  press(/99\.5/);
  expectShown('43.8 h of downtime');
  write(/^Availability$/, '100');
  expectShown('less than 100 %');
});

it('outages are added to the timeline, edited and removed', () => {
  open(<OutageTimeline lang="de" />);
  press('Ausfall hinzufügen');
  expect(field('Ausfall 2: Dauer').value).toBe('4');
  write('Ausfall 2: Dauer', '0');
  expectShown('größer sein als 0 s');
  write('Ausfall 2: Dauer', '90 min');
  expectShown('2 Ausfälle. Die Verfügbarkeit beträgt 89,55 %');
  leave();
  expect([field('Ausfall 2: Dauer').value, list('Ausfall 2: Dauer: Einheit').value]).toEqual(['90', 'min']);
  expectLinkRestores('.widget-stage');
  press('Ausfall 2 entfernen');
  expectShown('1 Ausfall. Die Verfügbarkeit beträgt 90,91 %');
  press('Ausfall 1 entfernen');
  expectShown('keinen Ausfall. Die Verfügbarkeit beträgt 100 %');
  expectLinkRestores();
});

describe('the block diagram', () => {
  it('gets a second switch, which is moved out of its group and removed', () => {
    open(<BlockDiagram lang="de" />);
    press(/^Switch ?99/);
    press('„Switch“ verdoppeln');
    expectShown('Der Dienst ist zu 99,84 % verfügbar und fällt 14 h im Jahr aus');
    press('Nach vorn');
    expectShown('„Switch“ ist ausgewählt und steht an Stelle 2 von 6');
    expect(shown('.widget-stage')).not.toContain('parallel');
    press('Entfernen');
    expectShown('zu 99,79 % verfügbar');
  });

  it('loads an example, and keeps it in the link', () => {
    open(<BlockDiagram lang="en" />);
    press(/Dual node/);
    expectShown('99.887 %');
    expectLinkRestores();
  });

  it('lets a block fail, takes its mean times, and asks for its name', () => {
    open(<BlockDiagram lang="en" />);
    press('Make it fail');
    expectShown('Service is down');
    tick(/MTTF/);
    expect(field(/MTTR/).value).not.toBe('');
    write(/^Name$/, ' ');
    expectShown('Enter a name');
  });
});

it('three single points of failure are found and removed', () => {
  open(<FailurePoints lang="en" preset="stages" />);
  press('Fail Switch');
  press('Fail UPS');
  press('Fail PMX1');
  expectShown('failure found: 3 of 3');
  tick('Second switch');
  tick('Second UPS');
  choose('QDevice', 'external');
  expectShown('No single point of failure left');
  expectShown('HA restarts VM 100 on PMX2');
  expectLinkRestores();
});
