/** Written by scripts/generate-time-zones.ts from the IANA time zone database (public domain); do not edit. Read by time-zones.ts. */
export const timeZoneTable = `Africa/Abidjan Africa/Accra Africa/Bamako Africa/Banjul Africa/Bissau Africa/Conakry Africa/Dakar Africa/Freetown Africa/Lome Africa/Monrovia Africa/Nouakchott Africa/Ouagadougou Africa/Sao_Tome Africa/Timbuktu America/Danmarkshavn Atlantic/Reykjavik Atlantic/St_Helena Etc/GMT Etc/GMT+0 Etc/GMT-0 Etc/GMT0 Etc/Greenwich GMT GMT+0 GMT-0 GMT0 Greenwich Iceland: GMT0
Africa/Addis_Ababa Africa/Asmara Africa/Asmera Africa/Dar_es_Salaam Africa/Djibouti Africa/Kampala Africa/Mogadishu Africa/Nairobi Indian/Antananarivo Indian/Comoro Indian/Mayotte: EAT-3
Africa/Algiers Africa/Tunis: CET-1
Africa/Bangui Africa/Brazzaville Africa/Douala Africa/Kinshasa Africa/Lagos Africa/Libreville Africa/Luanda Africa/Malabo Africa/Ndjamena Africa/Niamey Africa/Porto-Novo: WAT-1
Africa/Blantyre Africa/Bujumbura Africa/Gaborone Africa/Harare Africa/Juba Africa/Khartoum Africa/Kigali Africa/Lubumbashi Africa/Lusaka Africa/Maputo Africa/Windhoek: CAT-2
Africa/Cairo Egypt: EET-2EEST,M4.5.5/0,M10.5.4/24
Africa/Casablanca Africa/El_Aaiun: <+01>-1 3600<1801965600 0<1804989600 3600<1832205600 0<1835834400 3600<1863050400 0<1866074400 3600<1893290400 0<1896919200 3600<1924135200 0<1927159200 3600<1954980000 0<1958004000 3600<1985220000 0<1988848800 3600<2016064800 0<2019088800 3600<2046304800 0<2049933600 3600<2077149600 0<2080778400 3600<2107994400 0<2111018400 3600<2138234400 0<2141863200 3600<2169079200 0<2172103200 3600<2199924000 0<2202948000 3600<2230164000 0<2233792800 3600<2261008800 0<2264032800 3600<2291248800 0<2294877600 3600<2322093600 0<2325722400 3600<2352938400 0<2355962400 3600<2383178400 0<2386807200 3600<2414023200 0<2417047200 3600<2444868000 0<2447892000 3600<2475108000 0<2478736800 3600<2505952800 0<2508976800 3600<2536192800 0<2539821600 3600<2567037600 0<2570666400 3600<2597882400 0<2600906400 3600<2628122400 0<2631751200 3600<2658967200 0<2661991200 3600<2689812000 0<2692836000 3600<2720052000 0<2723680800 3600<2750896800 0<2753920800 3600<2781136800 0<2784765600 3600<2811981600 0<2815610400 3600<2842826400 0<2845850400 3600<2873066400 0<2876695200 3600<2903911200 0<2906935200 3600<2934756000 0<2937780000 3600<2964996000 0<2968624800 3600<2995840800 0<2998864800 3600<3026080800 0<3029709600 3600<3056925600 0<3060554400 3600<3087770400 0<3090794400 3600<3118010400 0<3121639200 3600<3148855200 0<3151879200 3600<3179700000 0<3182724000 3600<3209940000 0<3213568800 3600<3240784800 0<3243808800 3600<3271024800 0<3274653600 3600<3301869600 0<3305498400 3600<3332714400 0<3335738400 3600<3362954400 0<3366583200 3600<3393799200 0<3396823200 3600<3424644000 0<3427668000 3600<3454884000 0<3458512800 3600<3485728800 0<3488752800 3600<3515968800 0<3519597600 3600<3546813600 0<3549837600 3600<3577658400 0<3580682400 3600<3607898400 0<3611527200 3600<3638743200 0<3641767200 3600<3669588000 0<3672612000 3600<3699828000 0<3703456800
Africa/Ceuta Arctic/Longyearbyen Atlantic/Jan_Mayen CET Europe/Amsterdam Europe/Andorra Europe/Belgrade Europe/Berlin Europe/Bratislava Europe/Brussels Europe/Budapest Europe/Busingen Europe/Copenhagen Europe/Gibraltar Europe/Ljubljana Europe/Luxembourg Europe/Madrid Europe/Malta Europe/Monaco Europe/Oslo Europe/Paris Europe/Podgorica Europe/Prague Europe/Rome Europe/San_Marino Europe/Sarajevo Europe/Skopje Europe/Stockholm Europe/Tirane Europe/Vaduz Europe/Vatican Europe/Vienna Europe/Warsaw Europe/Zagreb Europe/Zurich MET Poland: CET-1CEST,M3.5.0,M10.5.0/3
Africa/Johannesburg Africa/Maseru Africa/Mbabane: SAST-2
Africa/Tripoli Europe/Kaliningrad Libya: EET-2
America/Adak America/Atka US/Aleutian: HST10HDT,M3.2.0,M11.1.0
America/Anchorage America/Juneau America/Metlakatla America/Nome America/Sitka America/Yakutat US/Alaska: AKST9AKDT,M3.2.0,M11.1.0
America/Anguilla America/Antigua America/Aruba America/Barbados America/Blanc-Sablon America/Curacao America/Dominica America/Grenada America/Guadeloupe America/Kralendijk America/Lower_Princes America/Marigot America/Martinique America/Montserrat America/Port_of_Spain America/Puerto_Rico America/Santo_Domingo America/St_Barthelemy America/St_Kitts America/St_Lucia America/St_Thomas America/St_Vincent America/Tortola America/Virgin: AST4
America/Araguaina America/Argentina/Buenos_Aires America/Argentina/Catamarca America/Argentina/ComodRivadavia America/Argentina/Cordoba America/Argentina/Jujuy America/Argentina/La_Rioja America/Argentina/Mendoza America/Argentina/Rio_Gallegos America/Argentina/Salta America/Argentina/San_Juan America/Argentina/San_Luis America/Argentina/Tucuman America/Argentina/Ushuaia America/Asuncion America/Bahia America/Belem America/Buenos_Aires America/Catamarca America/Cayenne America/Cordoba America/Coyhaique America/Fortaleza America/Jujuy America/Maceio America/Mendoza America/Montevideo America/Paramaribo America/Punta_Arenas America/Recife America/Rosario America/Santarem America/Sao_Paulo Antarctica/Palmer Antarctica/Rothera Atlantic/Stanley Brazil/East Etc/GMT+3: <-03>3
America/Atikokan America/Cancun America/Cayman America/Coral_Harbour America/Jamaica America/Panama EST Jamaica: EST5
America/Bahia_Banderas America/Belize America/Chihuahua America/Costa_Rica America/El_Salvador America/Guatemala America/Managua America/Merida America/Mexico_City America/Monterrey America/Regina America/Swift_Current America/Tegucigalpa Canada/Saskatchewan Mexico/General: CST6
America/Boa_Vista America/Campo_Grande America/Caracas America/Cuiaba America/Guyana America/La_Paz America/Manaus America/Porto_Velho Brazil/West Etc/GMT+4: <-04>4
America/Bogota America/Eirunepe America/Guayaquil America/Lima America/Porto_Acre America/Rio_Branco Brazil/Acre Etc/GMT+5: <-05>5
America/Boise America/Cambridge_Bay America/Ciudad_Juarez America/Denver America/Edmonton America/Inuvik America/Shiprock America/Yellowknife Canada/Mountain MST7MDT Navajo US/Mountain: MST7MDT,M3.2.0,M11.1.0
America/Chicago America/Indiana/Knox America/Indiana/Tell_City America/Knox_IN America/Matamoros America/Menominee America/North_Dakota/Beulah America/North_Dakota/Center America/North_Dakota/New_Salem America/Ojinaga America/Rainy_River America/Rankin_Inlet America/Resolute America/Winnipeg CST6CDT Canada/Central US/Central US/Indiana-Starke: CST6CDT,M3.2.0,M11.1.0
America/Creston America/Dawson America/Dawson_Creek America/Fort_Nelson America/Hermosillo America/Mazatlan America/Phoenix America/Whitehorse Canada/Yukon MST Mexico/BajaSur US/Arizona: MST7
America/Detroit America/Fort_Wayne America/Grand_Turk America/Indiana/Indianapolis America/Indiana/Marengo America/Indiana/Petersburg America/Indiana/Vevay America/Indiana/Vincennes America/Indiana/Winamac America/Indianapolis America/Iqaluit America/Kentucky/Louisville America/Kentucky/Monticello America/Louisville America/Montreal America/Nassau America/New_York America/Nipigon America/Pangnirtung America/Port-au-Prince America/Thunder_Bay America/Toronto Canada/Eastern EST5EDT US/East-Indiana US/Eastern US/Michigan: EST5EDT,M3.2.0,M11.1.0
America/Ensenada America/Los_Angeles America/Santa_Isabel America/Tijuana America/Vancouver Canada/Pacific Mexico/BajaNorte PST8PDT US/Pacific: PST8PDT,M3.2.0,M11.1.0
America/Glace_Bay America/Goose_Bay America/Halifax America/Moncton America/Thule Atlantic/Bermuda Canada/Atlantic: AST4ADT,M3.2.0,M11.1.0
America/Godthab America/Nuuk America/Scoresbysund: <-02>2<-01>,M3.5.0/-1,M10.5.0/0
America/Havana Cuba: CST5CDT,M3.2.0/0,M11.1.0/1
America/Miquelon: <-03>3<-02>,M3.2.0,M11.1.0
America/Noronha Atlantic/South_Georgia Brazil/DeNoronha Etc/GMT+2: <-02>2
America/Santiago Chile/Continental: <-04>4<-03>,M9.1.6/24,M4.1.6/24
America/St_Johns Canada/Newfoundland: NST3:30NDT,M3.2.0,M11.1.0
Antarctica/Casey Asia/Brunei Asia/Choibalsan Asia/Irkutsk Asia/Kuala_Lumpur Asia/Kuching Asia/Singapore Asia/Ulaanbaatar Asia/Ulan_Bator Etc/GMT-8 Singapore: <+08>-8
Antarctica/Davis Asia/Bangkok Asia/Barnaul Asia/Ho_Chi_Minh Asia/Hovd Asia/Krasnoyarsk Asia/Novokuznetsk Asia/Novosibirsk Asia/Phnom_Penh Asia/Saigon Asia/Tomsk Asia/Vientiane Etc/GMT-7 Indian/Christmas: <+07>-7
Antarctica/DumontDUrville Asia/Ust-Nera Asia/Vladivostok Etc/GMT-10 Pacific/Chuuk Pacific/Port_Moresby Pacific/Truk Pacific/Yap: <+10>-10
Antarctica/Macquarie Australia/ACT Australia/Canberra Australia/Currie Australia/Hobart Australia/Melbourne Australia/NSW Australia/Sydney Australia/Tasmania Australia/Victoria: AEST-10AEDT,M10.1.0,M4.1.0/3
Antarctica/Mawson Antarctica/Vostok Asia/Almaty Asia/Aqtau Asia/Aqtobe Asia/Ashgabat Asia/Ashkhabad Asia/Atyrau Asia/Dushanbe Asia/Oral Asia/Qostanay Asia/Qyzylorda Asia/Samarkand Asia/Tashkent Asia/Yekaterinburg Etc/GMT-5 Indian/Kerguelen Indian/Maldives: <+05>-5
Antarctica/McMurdo Antarctica/South_Pole NZ Pacific/Auckland: NZST-12NZDT,M9.5.0,M4.1.0/3
Antarctica/Syowa Asia/Aden Asia/Amman Asia/Baghdad Asia/Bahrain Asia/Damascus Asia/Istanbul Asia/Kuwait Asia/Qatar Asia/Riyadh Etc/GMT-3 Europe/Istanbul Europe/Minsk Turkey: <+03>-3
Antarctica/Troll: <+00>0<+02>-2,M3.5.0/1,M10.5.0/3
Asia/Anadyr Asia/Kamchatka Etc/GMT-12 Kwajalein Pacific/Fiji Pacific/Funafuti Pacific/Kwajalein Pacific/Majuro Pacific/Nauru Pacific/Tarawa Pacific/Wake Pacific/Wallis: <+12>-12
Asia/Baku Asia/Dubai Asia/Muscat Asia/Tbilisi Asia/Yerevan Etc/GMT-4 Europe/Astrakhan Europe/Samara Europe/Saratov Europe/Ulyanovsk Indian/Mahe Indian/Mauritius Indian/Reunion: <+04>-4
Asia/Beirut: EET-2EEST,M3.5.0/0,M10.5.0/0
Asia/Bishkek Asia/Dacca Asia/Dhaka Asia/Kashgar Asia/Omsk Asia/Thimbu Asia/Thimphu Asia/Urumqi Etc/GMT-6 Indian/Chagos: <+06>-6
Asia/Calcutta Asia/Kolkata: IST-5:30
Asia/Chita Asia/Dili Asia/Khandyga Asia/Yakutsk Etc/GMT-9 Pacific/Palau: <+09>-9
Asia/Chongqing Asia/Chungking Asia/Harbin Asia/Macao Asia/Macau Asia/Shanghai Asia/Taipei PRC ROC: CST-8
Asia/Colombo: <+0530>-5:30
Asia/Famagusta Asia/Nicosia EET Europe/Athens Europe/Bucharest Europe/Helsinki Europe/Kiev Europe/Kyiv Europe/Mariehamn Europe/Nicosia Europe/Riga Europe/Sofia Europe/Tallinn Europe/Uzhgorod Europe/Vilnius Europe/Zaporozhye: EET-2EEST,M3.5.0/3,M10.5.0/4
Asia/Gaza Asia/Hebron: EET-2EEST,M3.4.4/50,M10.4.4/50 7200<1806105600 10800<1824850800 7200<1837555200 10800<1856300400 7200<1869004800 10800<1887750000 7200<1901059200 10800<1919199600 7200<1932508800 10800<1950649200 7200<1963958400 10800<1982703600 7200<1995408000 10800<2014153200 7200<2026857600 10800<2045602800 7200<2058307200 10800<2077052400 7200<2090361600 10800<2107897200 7200<2121811200 10800<2138742000 7200<2153260800 10800<2168982000 7200<2184710400 10800<2199826800 7200<2216160000 10800<2230066800 7200<2234304000 10800<2234905200 7200<2248214400 10800<2260911600 7200<2264544000 10800<2266354800 7200<2279664000 10800<2291756400 7200<2295388800 10800<2297804400 7200<2311113600 10800<2321996400 7200<2326233600 10800<2329254000 7200<2342563200 10800<2352841200 7200<2356473600 10800<2361308400 7200<2374012800 10800<2383686000 7200<2387318400 10800<2392758000 7200<2405462400 10800<2413926000 7200<2418163200 10800<2424207600 7200<2437516800 10800<2444770800 7200<2448403200 10800<2455657200 7200<2468966400 10800<2475010800 7200<2479248000 10800<2487106800 7200<2500416000 10800<2505855600 7200<2509488000 10800<2519161200 7200<2531865600 10800<2536700400 7200<2540332800 10800<2550610800 7200<2563315200 10800<2566940400 7200<2571177600 10800<2582060400 7200<2595369600 10800<2597785200 7200<2601417600 10800<2613510000 7200<2626819200 10800<2628025200 7200<2632262400 10800<2644959600 7200<2658268800 10800<2658870000 7200<2663107200 10800<2676409200 7200<2693347200 10800<2708463600 7200<2724192000 10800<2739913200 7200<2754432000 10800<2771362800 7200<2785276800 10800<2802812400 7200<2816121600 10800<2834262000 7200<2847571200 10800<2866316400 7200<2879020800 10800<2897766000 7200<2910470400 10800<2929215600 7200<2941920000 10800<2960665200 7200<2973974400 10800<2992114800 7200<3005424000 10800<3023564400 7200<3036873600 10800<3055618800 7200<3068323200 10800<3087068400 7200<3099772800 10800<3117913200 7200<3131827200 10800<3148758000 7200<3163276800 10800<3179602800 7200<3194726400 10800<3209842800 7200<3226176000 10800<3240687600 7200<3244320000 10800<3244921200 7200<3257625600 10800<3271532400 7200<3275164800 10800<3276370800 7200<3289075200 10800<3301772400 7200<3306009600 10800<3307820400 7200<3321129600 10800<3332617200 7200<3336249600 10800<3339270000 7200<3352579200 10800<3362857200 7200<3367094400 10800<3370719600 7200<3384028800 10800<3393702000 7200<3397939200 10800<3402774000 7200<3415478400 10800<3424546800 7200<3428179200 10800<3434223600 7200<3446928000 10800<3454786800 7200<3459024000 10800<3465673200 7200<3478982400 10800<3485631600 7200<3489264000 10800<3497122800 7200<3510432000 10800<3516476400 7200<3520108800 10800<3528572400 7200<3541881600 10800<3546716400 7200<3550953600 10800<3560022000 7200<3573331200 10800<3577561200 7200<3581193600 10800<3592076400 7200<3604780800 10800<3607801200 7200<3612038400 10800<3623526000 7200<3636230400 10800<3638646000 7200<3642883200 10800<3654975600 7200<3668284800 10800<3669490800 7200<3673123200 10800<3686425200
Asia/Hong_Kong Hongkong: HKT-8
Asia/Jakarta Asia/Pontianak: WIB-7
Asia/Jayapura: WIT-9
Asia/Jerusalem Asia/Tel_Aviv Israel: IST-2IDT,M3.4.4/26,M10.5.0
Asia/Kabul: <+0430>-4:30
Asia/Karachi: PKT-5
Asia/Kathmandu Asia/Katmandu: <+0545>-5:45
Asia/Magadan Asia/Sakhalin Asia/Srednekolymsk Etc/GMT-11 Pacific/Bougainville Pacific/Efate Pacific/Guadalcanal Pacific/Kosrae Pacific/Noumea Pacific/Pohnpei Pacific/Ponape: <+11>-11
Asia/Makassar Asia/Ujung_Pandang: WITA-8
Asia/Manila: PST-8
Asia/Pyongyang Asia/Seoul ROK: KST-9
Asia/Rangoon Asia/Yangon Indian/Cocos: <+0630>-6:30
Asia/Tehran Iran: <+0330>-3:30
Asia/Tokyo Japan: JST-9
Atlantic/Azores: <-01>1<+00>,M3.5.0/0,M10.5.0/1
Atlantic/Canary Atlantic/Faeroe Atlantic/Faroe Atlantic/Madeira Europe/Lisbon Portugal WET: WET0WEST,M3.5.0/1,M10.5.0
Atlantic/Cape_Verde Etc/GMT+1: <-01>1
Australia/Adelaide Australia/Broken_Hill Australia/South Australia/Yancowinna: ACST-9:30ACDT,M10.1.0,M4.1.0/3
Australia/Brisbane Australia/Lindeman Australia/Queensland: AEST-10
Australia/Darwin Australia/North: ACST-9:30
Australia/Eucla: <+0845>-8:45
Australia/LHI Australia/Lord_Howe: <+1030>-10:30<+11>-11,M10.1.0,M4.1.0
Australia/Perth Australia/West: AWST-8
Chile/EasterIsland Pacific/Easter: <-06>6<-05>,M9.1.6/22,M4.1.6/22
Eire Europe/Dublin: IST-1GMT0,M10.5.0,M3.5.0/1
Etc/GMT+10 Pacific/Rarotonga Pacific/Tahiti: <-10>10
Etc/GMT+11 Pacific/Niue: <-11>11
Etc/GMT+12: <-12>12
Etc/GMT+6 Pacific/Galapagos: <-06>6
Etc/GMT+7: <-07>7
Etc/GMT+8 Pacific/Pitcairn: <-08>8
Etc/GMT+9 Pacific/Gambier: <-09>9
Etc/GMT-1: <+01>-1
Etc/GMT-13 Pacific/Apia Pacific/Enderbury Pacific/Fakaofo Pacific/Kanton Pacific/Tongatapu: <+13>-13
Etc/GMT-14 Pacific/Kiritimati: <+14>-14
Etc/GMT-2: <+02>-2
Etc/UCT Etc/UTC Etc/Universal Etc/Zulu UCT UTC Universal Zulu: UTC0
Europe/Belfast Europe/Guernsey Europe/Isle_of_Man Europe/Jersey Europe/London GB GB-Eire: GMT0BST,M3.5.0/1,M10.5.0
Europe/Chisinau Europe/Tiraspol: EET-2EEST,M3.5.0,M10.5.0/3
Europe/Kirov Europe/Moscow Europe/Simferopol Europe/Volgograd W-SU: MSK-3
Factory: <-00>0
HST Pacific/Honolulu Pacific/Johnston US/Hawaii: HST10
NZ-CHAT Pacific/Chatham: <+1245>-12:45<+1345>,M9.5.0/2:45,M4.1.0/3:45
Pacific/Guam Pacific/Saipan: ChST-10
Pacific/Marquesas: <-0930>9:30
Pacific/Midway Pacific/Pago_Pago Pacific/Samoa US/Samoa: SST11
Pacific/Norfolk: <+11>-11<+12>,M10.1.0,M4.1.0/3`;
