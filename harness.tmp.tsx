import '/work/slides/src/browser/base/styles/tokens.css';
import '/work/slides/src/browser/base/styles/base.css';
import '/work/slides/src/browser/base/styles/code.css';
import { answerPages } from '/work/slides/src/browser/pages/slides/answer-pages.ts';
import { h, render } from 'preact';
import { SlideView } from '/work/slides/src/browser/pages/slides/slide-view.tsx';
import { BoardView } from '/work/slides/src/browser/pages/class/board-view.tsx';
import { slidesOf } from '/work/slides/src/explain/agenda/slides.ts';
(async () => {
const catalog = await (await fetch('class/catalog.json')).json();
const [what, mode] = location.hash.slice(1).split('-');
const long = 'A very long `sentence` that goes <b>on</b> and on. '.repeat(8);
const groups = {
  steps: catalog.steps.map((step) => ({ kind: 'step', step, title: step.title })),
  questions: catalog.questions.map((question) => ({ kind: 'question', question, title: question.title })),
  tasks: catalog.tasks.map((task) => ({ kind: 'task', task, title: task.title })),
  few: [{ kind: 'join', title: 'Join' }, { kind: 'story', scenes: catalog.scenes, title: 'The story' },
    ...catalog.questions.filter((q) => q.id === 'created').map((question) => ({ kind: 'question', question, title: question.title })),
    ...catalog.steps.filter((q) => q.id === 'score').map((step) => ({ kind: 'step', step, title: step.title })),
    ...catalog.tasks.filter((q) => /^(contest|workbench.mutate)$/.test(q.id)).map((task) => ({ kind: 'task', task, title: task.title })),
    { kind: 'say', sentence: 'Coffee', title: 'Coffee' }, { kind: 'say', sentence: long, title: 'x'.repeat(120) }, { kind: 'finale', title: 'The finale' }],
};
const rows = [...groups[what], { kind: 'end', title: 'Take your work home' }];
const slides = slidesOf({ rows });
const bill = (n) => ({ nodes: n, pods: n % 7, zones: n % 3 });
const board = { isFinale: true, rest: '3 more plugins, and 2 plugins without a bill yet', rows: Array.from({ length: 12 }, (_, i) => ({ name: i == 11 ? 'The default scheduler' : i == 2 ? 'Maximiliane and Konstantin-Alexander' : `Pair ${i + 1}`, ...(i < 11 && { place: i + 1 }), ...(i == 1 && { mark: 'the book’s solution' }), bill: bill(48 + i * 7), bills: [bill(12 + i), bill(20 + i), bill(16 + i)] })) };
if (mode === 'room') catalog.publicAddress = 'https://example.org/one-pod/';
let at = 0, hintsShown = 0, overlay;
const draw = () => render(h(SlideView, { catalog, agendaTitle: 'The whole journey, hands-on', title: rows[slides[at].row].title, slide: slides[at], overlay, joinLine: mode === 'room' ? 'Wi-Fi: conference, password nginx123' : '', secondsLeft: 345, hintsShown, isPreview: false,
  room: mode === 'room' ? { address: 'http://192.168.1.20:8080/', joined: 20, done: 8, votes: [5, 11, 2], plugins: 12, winners: ['Pair 3'], board: h(BoardView, { board }) } : undefined }), document.querySelector('main'));
addEventListener('keydown', ({ key }) => {
  if (key === 'h') hintsShown++; else if (key === 'a') overlay = { kind: 'answer' }; else if (key === 'Escape') overlay = undefined;
  else if (overlay) { const page = (overlay.page ?? 0) + 1; overlay = page < answerPages(slides[at].task.answer).length ? { kind: 'answer', page } : undefined; }
  else if (key.startsWith('Page')) { at += key === 'PageUp' ? -1 : 1; hintsShown = 0; overlay = undefined; }
  draw();
});
draw();
})();
