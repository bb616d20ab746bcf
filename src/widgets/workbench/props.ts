/** The props that an activity (lesson, lab, demo, sandbox) passes to the workbench. */

import type { ComponentChildren } from 'preact';
import type { Lang } from '../../i18n/language.ts';
import type { ClusterView, Conceal } from './picture/view.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import type { Phase } from './timeline/phases.ts';

export const PICTURES = ['cluster', 'pool'] as const;
export type PictureView = (typeof PICTURES)[number];
/** `web` opens the first node's web interface. */
export type WorkbenchView = PictureView | 'web';

export const PANES = ['cluster', 'terminal', 'timeline'] as const;
export type WorkbenchPane = (typeof PANES)[number];

export interface WorkbenchProps {
  readonly lang: Lang;
  /** The scene's name on this page, and the id of the root element. */
  readonly name: string;
  /** The caller must load it with `wake()`. */
  readonly scene: ClusterScene;
  /** Terminal tabs to show until the simulator has loaded. */
  readonly hosts: readonly string[];
  readonly title: string;
  readonly layout: 'page' | 'embedded' | 'dock' | 'slide';
  readonly back?: { readonly href: string; readonly label: string };
  /** On a guided page, the toolbar replaces the site's header, and the clock's controls move into a menu. */
  readonly isGuided?: boolean;
  readonly guide?: ComponentChildren;
  /** The workbench switches to this view whenever the value changes. */
  readonly view?: WorkbenchView;
  /** The pane in front on a narrow screen. The workbench switches to it whenever the value changes. */
  readonly pane?: WorkbenchPane;
  /** A new value brings `pane` to the front again. */
  readonly paneKey?: number;
  /** Offers the choice between clicking and typing, and opens as the learner chose. The demo does that itself. */
  readonly offersInputMode?: boolean;
  /** Hides counters, explanations and timeline labels that would answer an open question. */
  readonly conceal?: Conceal;
  /** Replaces the cluster picture, and hides the pool view and the states in the terminal's tabs. */
  readonly picture?: ComponentChildren;
  /** The cluster picture until the simulator has loaded, from the build. */
  readonly firstPicture?: ClusterView | undefined;
  /** Changes the cluster picture's view before it is drawn. Must be memoized. */
  readonly adaptPicture?: (view: ClusterView) => ClusterView;
  /** Chooses the phases on the timeline's strip. Default: all. */
  readonly showsPhase?: (phase: Phase) => boolean;
  /** Disables undo, reset, the timeline and difference reports, so that the run cannot be reverted or exported. */
  readonly isFinal?: boolean;
  readonly canFault?: boolean;
  /** Offers older Proxmox VE releases in the menu. */
  readonly canBeOlder?: boolean;
  /** The terminal keeps matching lines of the latest command's output in view. */
  readonly highlight?: readonly RegExp[];
  /** Whether those lines are also marked. Default: true. Turn it off where a mark would give away an answer. */
  readonly marksHighlight?: boolean;
  /** The web interface marks matching rows and log lines. */
  readonly webHighlight?: readonly RegExp[];
  /** The terminal shows `world.output` from this index on. */
  readonly outputFrom?: number;
  /** Returns an address that restores the current run. */
  readonly link?: (() => string) | undefined;
  /** Replaces the default, which resets the scene. */
  readonly onReset?: () => void;
  /** Reset asks this first if there is work to lose. `action` also names the menu's entry. */
  readonly confirmReset?: Readonly<Record<'title' | 'warning' | 'action', string>> | undefined;
  /** Adds a close button. */
  readonly onClose?: () => void;
  /** Additional menu entries. */
  readonly menu?: ComponentChildren | ((close: () => void) => ComponentChildren);
  /** The guide runs the clock for typed commands itself. */
  readonly ownsClock?: boolean;
  /** A script runs the clock, so the clock has no play button. */
  readonly isScripted?: boolean;
  /** The demo's caption and controls, below the panes. */
  readonly player?: ComponentChildren;
  /** Switches in the toolbar. */
  readonly choices?: ComponentChildren;
  /** Covers the page. For a player, which has its own button for that. */
  readonly isFullSize?: boolean | undefined;
}
