/** Draws the quiz question on N+1 capacity. After the answer, a node fails and its guests restart where they fit. */
import { SPARE_ROOM } from '#course/quiz/pictures/families/spare-room.ts';
import { guestDrawing } from '../parts/guest-nodes.tsx';

export default guestDrawing(SPARE_ROOM);
