/** Runs a shared or assigned troubleshooting ticket in the drill workbench. */
import type { Incident } from '#course/drill/incident.ts';
import { TicketWorkbench } from '../drill/DrillView.tsx';
import type { ExercisePageContext } from './page-context.ts';
import { ticketStore } from './saved-attempt.ts';
import { Note } from './TaskPaneExtras.tsx';

interface Props {
  readonly setting: ExercisePageContext;
  readonly incident: Incident;
  /** The case number, which identifies a variant of a built-in ticket. A ticket from a file has none. */
  readonly number?: number;
}

export function PlayedTicket({ setting, incident, number = 0 }: Props) {
  const { lessons, attempt, back, link } = setting;
  return (
    <TicketWorkbench
      lessons={lessons}
      incident={incident}
      number={number}
      store={ticketStore(attempt)}
      heading={{ title: incident.exercise.title, back, link }}
      isGraded
      note={<Note setting={setting} />}
      next={() => setting.next}
    />
  );
}
