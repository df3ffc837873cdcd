#pragma once

namespace swimscope::recording::report {

/// The colors are those of the GUI's themes. Lane heights differ, so that a grayscale print still
/// shows the problems.
inline constexpr char kStyleSheet[] = R"css(
:root{color-scheme:light;--page:#fff;--tile:#f8f9fb;--text:#1a1e26;--text2:#535c6a;--line:#dfe2e8;
--link:#2a4cc2;--hatch:#c4cad4;--critical:#b3261e;--critical-back:#fce9e7;
--warning:#7a4f00;--warning-back:#fdf2db;--info:#2a4cc2;--info-back:#e8eefd;
--alive:#009e73;--suspect:#e69f00;--dead:#b3261e;--disputed:#cc79a7;--left:#6b7482}
@media screen and (prefers-color-scheme:dark){
:root{color-scheme:dark;--page:#1b1f26;--tile:#242932;--text:#e5e8ed;--text2:#a3acba;--line:#333a46;
--link:#93acff;--hatch:#3f4754;--critical:#ff8d82;--critical-back:#43211f;
--warning:#f5bc4b;--warning-back:#3a2e14;--info:#93acff;--info-back:#212c4b;
--alive:#12a57c;--suspect:#e69f00;--dead:#c93c32;--disputed:#cc79a7;--left:#98a2b1}}
*{box-sizing:border-box;print-color-adjust:exact;-webkit-print-color-adjust:exact}
body{max-width:1048px;margin:0 auto;padding:32px 24px;background:var(--page);color:var(--text);
font:14px/1.5 system-ui,sans-serif;overflow-wrap:break-word}
h1{margin:0;font-size:24px}
h2{margin:32px 0 12px;font-size:18px;break-after:avoid}
h3{margin:0;font-size:15px}
h4{margin:12px 0 0;padding-top:10px;border-top:1px solid var(--line);font-size:14px}
summary{margin-top:6px;color:var(--link);cursor:pointer}
p,ul{margin:6px 0}
ul{padding-left:20px}
a{color:var(--link);text-decoration:none}
a:hover{text-decoration:underline}
.note,dt,th,footer{color:var(--text2)}
footer{margin-top:32px;font-size:12px}
.critical{--color:var(--critical);--back:var(--critical-back)}
.warning{--color:var(--warning);--back:var(--warning-back)}
.info{--color:var(--info);--back:var(--info-back)}
.badge{padding:1px 8px;border-radius:4px;background:var(--back);color:var(--color);font-size:12px;
font-weight:600;white-space:nowrap}
.tiles{display:flex;flex-wrap:wrap;gap:10px;margin:0 0 16px}
.tiles div{flex:1 1 120px;padding:10px 14px;border:1px solid var(--line);border-radius:6px;
background:var(--tile)}
.tiles dd{margin:0}
.tiles dt,.tiles .note{font-size:12px}
.value{font-size:20px;font-weight:700}
table{width:100%;border-collapse:collapse}
th,td{padding:5px 14px 5px 0;border-bottom:1px solid var(--line);text-align:start;
vertical-align:top}
th{font-size:12px;white-space:nowrap}
.entry{display:grid;grid-template-columns:11.5em minmax(0,1fr);gap:12px;padding:6px 0;
border-top:1px solid var(--line);font-variant-numeric:tabular-nums}
.incident .entry+.entry{padding-top:0;border:0}
.states{width:48%}
.name,.tags{min-width:8em;overflow-wrap:anywhere}
.tags{font-size:12px;color:var(--text2)}
article{margin:12px 0;padding:12px 16px;border:1px solid var(--line);
border-left:4px solid var(--color);border-radius:6px}
article dl{display:grid;grid-template-columns:8.5em minmax(0,1fr);gap:6px 12px;margin:10px 0 0}
article dd,article ul{margin:0}
article,tr,svg,.entry,.tiles{break-inside:avoid}
svg{display:block;width:100%;margin-bottom:10px;font-size:12px}
svg.narrow{display:none}
text{fill:var(--color,var(--text2))}
.heading{fill:var(--text);font-weight:600}
.end{text-anchor:end}
.middle{text-anchor:middle}
.band{fill:var(--back)}
.period{fill:var(--color)}
.lane{stroke-width:14}
.lane.alive{stroke:var(--alive);stroke-width:9;opacity:.28}
.lane.suspect{stroke:var(--suspect)}
.lane.dead{stroke:var(--dead)}
.lane.disputed{stroke:var(--disputed)}
.lane.left{stroke:var(--left);stroke-width:9;opacity:.4}
.lane.unknown{stroke:var(--left);stroke-width:2}
.share{fill:var(--left);opacity:.4}
.share.alive{fill:var(--alive);opacity:.28}
.share.suspect{fill:var(--suspect);opacity:1}
.share.dead{fill:var(--dead);opacity:1}
.share.disputed{fill:var(--disputed);opacity:1}
.leader rect{fill:var(--info-back);stroke:var(--info);stroke-width:.5}
.leader-unknown rect{fill:none;stroke:var(--left);stroke-dasharray:3 2}
.no-quorum rect{fill:var(--dead)}
.no-quorum text{fill:#fff}
.culprit{fill:var(--color)}
.grid{stroke:var(--line)}
pattern path{stroke:var(--hatch)}
.wide .gap{fill:url(#hatch-wide)}
.narrow .gap{fill:url(#hatch-narrow)}
.p99{fill:var(--link);opacity:.2}
.p50{fill:none;stroke:var(--link);stroke-width:1.5}
@media screen and (max-width:720px){
body{padding:20px 16px}
svg.wide{display:none}
svg.narrow{display:block}
.entry,article dl{grid-template-columns:6em minmax(0,1fr)}
table{font-size:12px}
th,td{padding-right:8px}}
@media print{body{max-width:none;padding:0;font-size:11px}
article>details::details-content{content-visibility:visible}}
@page{margin:15mm}
)css";

}  // namespace swimscope::recording::report
