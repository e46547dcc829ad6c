<?xml version="1.0" encoding="UTF-8"?>
<quiz>
<question type="category"><category><text>$course$/top/Zablab/1. What can Bob read?</text></category></question>
<question type="multichoice">
<name><text>1. What can Bob read? (variant 1)</text></name>
<questiontext format="html"><text>&lt;p&gt;Each request ends before the next begins. At first, /a holds 0, and every client has seen that. Each client is on a follower, perhaps a different one, and the leader doesn't change.&lt;/p&gt;&lt;table style=&quot;border-collapse: separate; border-spacing: 3px; text-align: center; white-space: nowrap;&quot;&gt;&lt;caption&gt;The requests, from first to last&lt;/caption&gt;&lt;thead&gt;&lt;tr&gt;&lt;th scope=&quot;col&quot; style=&quot;padding: 1px 6px; border-bottom: 1px solid #888;&quot;&gt;Step&lt;/th&gt;&lt;th scope=&quot;col&quot; style=&quot;padding: 1px 6px; border-bottom: 1px solid #888;&quot;&gt;Alice&lt;/th&gt;&lt;th scope=&quot;col&quot; style=&quot;padding: 1px 6px; border-bottom: 1px solid #888;&quot;&gt;Bob&lt;/th&gt;&lt;th scope=&quot;col&quot; style=&quot;padding: 1px 6px; border-bottom: 1px solid #888;&quot;&gt;Carol&lt;/th&gt;&lt;/tr&gt;&lt;/thead&gt;&lt;tbody&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;1&lt;/th&gt;&lt;td&gt;&lt;/td&gt;&lt;td style=&quot;padding: 1px 6px; border: 1px solid #000;&quot;&gt;set /a 1&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;/tr&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;2&lt;/th&gt;&lt;td&gt;&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;td style=&quot;padding: 1px 6px; border: 1px solid #000;&quot;&gt;set /a 2&lt;/td&gt;&lt;/tr&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;3&lt;/th&gt;&lt;td&gt;&lt;/td&gt;&lt;td style=&quot;padding: 1px 6px; border: 1px solid #000;&quot;&gt;get /a → 2&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;/tr&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;4&lt;/th&gt;&lt;td&gt;&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;td style=&quot;padding: 1px 6px; border: 1px solid #000;&quot;&gt;set /a 3&lt;/td&gt;&lt;/tr&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;5&lt;/th&gt;&lt;td style=&quot;padding: 1px 6px; border: 1px solid #000;&quot;&gt;set /a 4&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;/tr&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;6&lt;/th&gt;&lt;td&gt;&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;td style=&quot;padding: 1px 6px; border: 1px solid #000;&quot;&gt;sync /&lt;/td&gt;&lt;/tr&gt;
&lt;tr&gt;&lt;th scope=&quot;row&quot; style=&quot;padding: 1px 6px;&quot;&gt;7&lt;/th&gt;&lt;td&gt;&lt;/td&gt;&lt;td style=&quot;padding: 1px 6px; border: 3px solid #000; font-weight: bold;&quot;&gt;get /a → ?&lt;/td&gt;&lt;td&gt;&lt;/td&gt;&lt;/tr&gt;&lt;/tbody&gt;&lt;/table&gt;&lt;p&gt;&lt;b&gt;What can Bob read in step 7?&lt;/b&gt; Tick all that can.&lt;/p&gt;</text></questiontext>
<generalfeedback format="html"><text>&lt;p&gt;Writes have one order. A read sees the writes up to some point, which is never earlier than its session has already seen. The session's own write or sync moves that point to the present.&lt;/p&gt;</text></generalfeedback>
<defaultgrade>1</defaultgrade>
<single>false</single>
<shuffleanswers>true</shuffleanswers>
<answernumbering>none</answernumbering>
<answer fraction="33.33333" format="html"><text>3</text><feedback format="html"><text>&lt;b&gt;Can.&lt;/b&gt; It happens if step 7 reads the tree from before step 5.</text></feedback></answer>
<answer fraction="-50" format="html"><text>0</text><feedback format="html"><text>&lt;b&gt;Can't.&lt;/b&gt; The read in step 3 shows that Bob has seen step 2, and from there to step 7, /a is never 0.</text></feedback></answer>
<answer fraction="33.33333" format="html"><text>4</text><feedback format="html"><text>&lt;b&gt;Can.&lt;/b&gt; It happens if the read is up to date.</text></feedback></answer>
<answer fraction="-50" format="html"><text>1</text><feedback format="html"><text>&lt;b&gt;Can't.&lt;/b&gt; The read in step 3 shows that Bob has seen step 2, and from there to step 7, /a is never 1.</text></feedback></answer>
<answer fraction="33.33333" format="html"><text>2</text><feedback format="html"><text>&lt;b&gt;Can.&lt;/b&gt; It happens if step 7 reads the tree from before step 4.</text></feedback></answer></question></quiz>
