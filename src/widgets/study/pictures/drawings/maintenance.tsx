/** Draws the quiz question on rebooting a node. After the answer, its guests migrate where possible, and it reboots. */
import { MAINTENANCE } from '#course/quiz/pictures/families/maintenance.ts';
import { guestDrawing } from '../parts/guest-nodes.tsx';

export default guestDrawing(MAINTENANCE);
