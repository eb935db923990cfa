/** The user accounts that every simulated Linux system has in /etc/passwd. Source: passwd(5). */

export const PASSWD = `root:x:0:0:root:/root:/bin/sh
bin:x:1:1:bin:/bin:/sbin/nologin
daemon:x:2:2:daemon:/sbin:/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`;

/** The group id of each user, by user id. */
export const systemGroups: Readonly<Record<number, number>> = Object.fromEntries(
  PASSWD.trim()
    .split('\n')
    .map((line) => line.split(':').slice(2, 4).map(Number)),
);
