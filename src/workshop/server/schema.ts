/** The migrations of class.sqlite. Never edit one, because a file is upgraded by running them in order. */
import type { DatabaseSync } from 'node:sqlite';
import { inTransaction } from './transaction.ts';

const migrations: readonly string[] = [
  // IF NOT EXISTS is needed because version 1 files have these tables, but no `user_version`.
  `CREATE TABLE IF NOT EXISTS participants (
    number INTEGER PRIMARY KEY, token TEXT NOT NULL UNIQUE, name TEXT NOT NULL, joined INTEGER NOT NULL
  ) STRICT;
  CREATE TABLE IF NOT EXISTS solved (
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    cell TEXT NOT NULL, at INTEGER NOT NULL, PRIMARY KEY (participant, cell)
  ) STRICT, WITHOUT ROWID;`,
  `CREATE TABLE used_solutions (
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    cell TEXT NOT NULL, PRIMARY KEY (participant, cell)
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE settings (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT, WITHOUT ROWID;`,
  // AUTOINCREMENT never reuses an ID, so pages can cache by ID. `text` is a BLOB, because some versions of
  // Node truncate TEXT at a NUL.
  `CREATE TABLE submissions (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    cell TEXT NOT NULL, at INTEGER NOT NULL, text BLOB NOT NULL, UNIQUE (participant, cell)
  ) STRICT;
  CREATE TABLE handouts (
    id INTEGER PRIMARY KEY AUTOINCREMENT, cell TEXT NOT NULL UNIQUE, at INTEGER NOT NULL, text BLOB NOT NULL
  ) STRICT;`,
  `ALTER TABLE submissions ADD COLUMN task TEXT NOT NULL DEFAULT '';
  ALTER TABLE submissions ADD COLUMN verdict TEXT NOT NULL DEFAULT '';`,
  // The submission's bills or error in the ranking, as JSON.
  'ALTER TABLE submissions ADD COLUMN result TEXT;',
  // `finalists` has a copy of each submission in the finale. If the saved ranking is a finale, move it there.
  `CREATE TABLE finalists (
    id INTEGER PRIMARY KEY, participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    cell TEXT NOT NULL, at INTEGER NOT NULL, text BLOB NOT NULL, task TEXT NOT NULL, verdict TEXT NOT NULL, result TEXT
  ) STRICT;
  UPDATE settings SET name = 'finale' WHERE name = 'round' AND json_extract(value, '$.isFinale');
  INSERT INTO finalists SELECT id, participant, cell, at, text, task, verdict, result FROM submissions
    WHERE result IS NOT NULL AND EXISTS (SELECT 1 FROM settings WHERE name = 'finale');
  UPDATE submissions SET result = NULL WHERE id IN (SELECT id FROM finalists);`,
  // `question` is the question's key, such as `questions/2-gate/created`, and `choice` counts from 0.
  `CREATE TABLE votes (
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    question TEXT NOT NULL, choice INTEGER NOT NULL, PRIMARY KEY (participant, question)
  ) STRICT, WITHOUT ROWID;`,
  // Who was in the class while the instructor showed a question's answer.
  `CREATE TABLE seen_answers (
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    question TEXT NOT NULL, PRIMARY KEY (participant, question)
  ) STRICT, WITHOUT ROWID;`,
  // Adds `purpose` to the unique key, so that a request for help can exist next to a contest entry. SQLite
  // can't change a key, so this rebuilds the table, and carries over the counter of its IDs.
  `ALTER TABLE submissions RENAME TO old_submissions;
  CREATE TABLE submissions (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    cell TEXT NOT NULL, at INTEGER NOT NULL, text BLOB NOT NULL,
    task TEXT NOT NULL DEFAULT '', verdict TEXT NOT NULL DEFAULT '', result TEXT,
    purpose TEXT NOT NULL DEFAULT '', UNIQUE (participant, cell, purpose)
  ) STRICT;
  UPDATE sqlite_sequence SET name = 'submissions' WHERE name = 'old_submissions';
  INSERT INTO submissions SELECT id, participant, cell, at, text, task, verdict, result, '' FROM old_submissions;
  DROP TABLE old_submissions;`,
  // Adds the fields of `HandoutDetails`. A card can now have several handouts, so this rebuilds the table, too.
  `ALTER TABLE handouts RENAME TO old_handouts;
  CREATE TABLE handouts (
    id INTEGER PRIMARY KEY AUTOINCREMENT, cell TEXT NOT NULL, at INTEGER NOT NULL, text BLOB NOT NULL,
    recipient INTEGER REFERENCES participants ON DELETE CASCADE, answer TEXT, solves TEXT
  ) STRICT;
  CREATE UNIQUE INDEX one_handout ON handouts (cell, ifnull(recipient, 0), ifnull(answer, ''));
  UPDATE sqlite_sequence SET name = 'handouts' WHERE name = 'old_handouts';
  INSERT INTO handouts (id, cell, at, text) SELECT id, cell, at, text FROM old_handouts;
  DROP TABLE old_handouts;`,
  // `task` and `earlier_task` are IDs from an agenda, such as `chapter-2`.
  `CREATE TABLE activities (
    participant INTEGER NOT NULL REFERENCES participants ON DELETE CASCADE,
    task TEXT NOT NULL, state TEXT NOT NULL, since INTEGER, earlier_task TEXT, PRIMARY KEY (participant, task)
  ) STRICT, WITHOUT ROWID;`,
];

export function migrate(database: DatabaseSync): void {
  const version = Number(database.prepare('PRAGMA user_version').get()?.['user_version']);
  if (version > migrations.length)
    throw new Error('A newer version of One Pod saved this class. Open it with that version');
  if (version === migrations.length) return;
  inTransaction(database, () =>
    database.exec(`${migrations.slice(version).join('\n')} PRAGMA user_version = ${migrations.length}`),
  );
}
