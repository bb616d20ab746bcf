/**
 * The server room of a troubleshooting drill. It shows the hosts' power buttons, cables and disks without revealing
 * their state, and lets the learner send a technician to work on one of them.
 */
import { Cable, HardDrive } from 'lucide-preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import '../../ui/drawings/disk.css';
import type { Incident } from '#course/drill/incident.ts';
import { doJob, type HardwarePart, JOB_MS, JOBS, type Job } from '#course/drill/remote-hands.ts';
import type { ClusterSpec, HostSpec, NetworkSpec } from '#simulator/scenario.ts';
import { NodeBox, PowerButton } from '../../ui/drawings/Node.tsx';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import './server-room.css';
import { announced } from '../../ui/announce/announced.ts';
import { drillTexts } from './texts.ts';

interface Choice extends HardwarePart {
  /** The part's full name, such as `pve1, disk sdc (S4711N13)`. */
  readonly label: string;
}

interface HostProps {
  readonly host: HostSpec;
  readonly networks: readonly NetworkSpec[];
  readonly chosen: Choice | undefined;
  readonly onChoose: (choice: Choice, buttonProps: HTMLElement) => void;
}

function HostCard({
  host: { name: host, role, addresses, disks = [] },
  networks,
  chosen,
  onChoose,
}: HostProps) {
  const text = drillTexts(useLang());
  const buttonProps = (kind: Choice['kind'], name: string, label: string) => ({
    'aria-label': label,
    'aria-pressed': chosen?.label === label,
    title: label,
    onClick: (event: { currentTarget: HTMLElement }) =>
      onChoose({ kind, host, name, label }, event.currentTarget),
  });
  const head = (
    <>
      <b>{host}</b>
      {role === 'witness' ? <span>QDevice</span> : null}
      <PowerButton class="draw-choice" {...buttonProps('power', '', text('part.power', { host }))} />
    </>
  );
  return (
    <NodeBox head={head}>
      {networks
        .filter(({ name }) => addresses[name])
        .map(({ name, nic, label }) => (
          <button
            type="button"
            class="draw-choice room-cable"
            key={name}
            {...buttonProps(
              'cable',
              nic,
              text('part.cable', { host, nic, address: addresses[name] ?? '', label }),
            )}
          >
            <Cable /> {nic} <span>{addresses[name]}</span>
          </button>
        ))}
      <div class="room-disks">
        {disks.map(({ device, serial = '' }) => (
          <button
            type="button"
            class="draw-choice draw-disk"
            key={device}
            {...buttonProps('disk', device, text('part.disk', { host, device, serial }))}
          >
            <HardDrive /> {device}
          </button>
        ))}
      </div>
    </NodeBox>
  );
}

interface Props {
  readonly incident: Pick<Incident, 'deadNode'> & { readonly start: { readonly cluster: ClusterSpec } };
  readonly scene: ClusterScene;
}

export function ServerRoom({ incident, scene }: Props) {
  const text = drillTexts(useLang());
  const { hosts, networks } = incident.start.cluster;
  const [chosen, setChosen] = useState<Choice>();
  const [report, setReport] = useState('');
  const jobs = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLElement>();
  useLayoutEffect(() => jobs.current?.querySelector('button')?.focus(), [chosen]);
  const choose = (choice: Choice, buttonProps: HTMLElement) => {
    opener.current = buttonProps;
    setReport('');
    setChosen(choice.label === chosen?.label ? undefined : choice);
  };
  const order = (part: Choice, job: Job) => {
    scene.advance(JOB_MS);
    if (!scene.world) return;
    const result = doJob(incident, scene.world, part, job);
    if (result.fault) scene.apply({ kind: 'hardware.fault', fault: result.fault });
    setReport(`${part.label}: ${text(`report.${result.report}`)}`);
    setChosen(undefined);
    opener.current?.focus();
  };
  return (
    <div class="drawing room">
      <ul class="plain-list" aria-label={text('room')}>
        {hosts.map((host) => (
          <li key={host.name}>
            <HostCard host={host} networks={networks} chosen={chosen} onChoose={choose} />
          </li>
        ))}
      </ul>
      <div class="room-jobs" ref={jobs}>
        <p role="status" {...announced}>
          {chosen?.label ?? (report || text('roomHelp', { seconds: JOB_MS / 1000 }))}
        </p>
        {chosen
          ? JOBS[chosen.kind].map((job) => (
              <Button key={job} onClick={() => order(chosen, job)}>
                {text(`job.${job}`)}
              </Button>
            ))
          : null}
      </div>
    </div>
  );
}
